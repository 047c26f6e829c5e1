// Prints which backends answer: before one crashes, while it is down, and after the proxy has restarted.
for (const time of [300, 1100, 3000]) {
  await new Promise((resolve) => setTimeout(resolve, time - performance.now()));
  const answers = new Set();
  for (let count = 0; count < 6; count += 1)
    answers.add(await (await fetch('http://app:8080/', { headers: { connection: 'close' } })).text());
  console.log([...answers].sort().join());
}
