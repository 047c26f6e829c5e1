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
