// Each operation is a request to the JSON gateway of the member that was chosen for it.
async function request({ host, port, signal }, path, body) {
  const response = await fetch(`http://${host}:${port}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), signal });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export async function read(call) {
  const { kvs } = await request(call, 'kv/range', { key: btoa(call.key) });
  return kvs && atob(kvs[0].value);
}

export const put = (call) => request(call, 'kv/put', { key: btoa(call.key), value: btoa(call.value) });

export async function leads(call) {
  const { header, leader } = await request(call, 'maintenance/status', {});
  return header.member_id === leader;
}

export async function compact(call) {
  const { header } = await request(call, 'maintenance/status', {});
  await request(call, 'kv/compaction', { revision: Math.max(1, header.revision - 30) });
}

export async function watch({ host, port, signal, after, onChange }) {
  const body = JSON.stringify({ create_request: { key: btoa('k'), range_end: btoa('l'), start_revision: after && after + 1 } });
  const response = await fetch(`http://${host}:${port}/v3/watch`, { method: 'POST', body, signal });
  let unread = '';
  for await (const bytes of response.body) {
    const lines = (unread + Buffer.from(bytes)).split('\n');
    unread = lines.pop();
    for (const line of lines) {
      const { result } = JSON.parse(line);
      if (result?.compact_revision) return false;
      if (!result || result.canceled) throw new Error(line);
      for (const { kv } of result.events ?? [])
        onChange({ key: atob(kv.key), value: kv.value && atob(kv.value), position: Number(kv.mod_revision) });
    }
  }
}
