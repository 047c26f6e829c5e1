# Alerts for Prometheus. They expect that the nodes are scraped by a job called orrery.
groups:
  - name: orrery
    rules:
      - alert: OrreryNodeDown
        expr: up{job="orrery"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: After five minutes the other nodes remove it from the ring and copy its keys, if enough nodes remain. Restart or replace it.
      - alert: OrreryNodeNotReady
        expr: orrery_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot serve requests"
          description: GET /ready of this node says why, and what to do.
      - alert: OrreryNodeWarns
        expr: orrery_warning == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a warning of the kind {{ $labels.kind }}"
          description: The field `warning` of GET /ready of this node says what to do.
      - alert: OrreryMajorityAway
        expr: orrery_ring_owners_away >= orrery_ring_owners / 2 and orrery_ring_owners > 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not reach half of the ring"
          description: Requests fail, and no change of the ring can end. Look for a network partition before you remove nodes.
      - alert: OrreryRequestsFail
        expr: |
          sum by (job) (rate(orrery_http_requests_total{status=~"499|500|503"}[5m]))
            > 0.01 * sum by (job) (rate(orrery_http_requests_total[5m]))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanize }} requests a second fail"
          description: With 503, too few replicas answer in time, or nodes get more requests than they can handle. With 499, clients give up before the response. With 500, the log has an internal error.
      - alert: OrreryRequestsSlow
        expr: histogram_quantile(0.99, sum by (job, le) (rate(orrery_http_request_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "one request of a hundred takes longer than {{ $value | humanizeDuration }}"
      - alert: OrreryMemoryNearlyFull
        expr: orrery_data_bytes > 0.8 * orrery_data_limit_bytes
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanize1024 }}B of its memory for data"
          description: At 95 % of the limit, writes that add data are refused. Delete keys, add nodes, or raise --max-memory.
      - alert: OrreryCertificateEnds
        expr: orrery_certificate_end_seconds - time() < 7 * 86400
        labels: { severity: critical }
        annotations:
          summary: "the certificate of {{ $labels.instance }}, or its CA, ends in {{ $value | humanizeDuration }}"
          description: Replace the file that /ready names, that of --tls-cert (with its key) or of --tls-ca. The node uses them without a restart.
      - alert: OrreryRingChangeStuck
        expr: orrery_ring_change_pending == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "a change of the ring does not end"
          description: The command `orrery ring` shows which node has not handed over its keys. Start that node, or remove it.
      - alert: OrreryTwoClusters
        # Two clusters of equal size have more ready nodes than either has owners.
        expr: |
          max by (job) (orrery_ring_owners) != min by (job) (orrery_ring_owners)
            or sum by (job) (orrery_ready unless orrery_ring_change_pending == 1) > max by (job) (orrery_ring_owners)
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "nodes disagree about who owns the ring"
          description: A node may have begun a cluster of its own. Compare `orrery ring --at` of several nodes.
      - alert: OrreryHintsGrow
        expr: orrery_hints > 10000 and deriv(orrery_hints[15m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps {{ $value | humanize }} records for replicas that are away"
