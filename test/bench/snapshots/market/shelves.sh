set -e
for shelf in $(seq "$1"); do
  curl -fsS -X POST "http://app/shelf$shelf"
  for method in GET PATCH DELETE; do curl -fsS -X $method "http://app/shelf$shelf/1"; done
done
