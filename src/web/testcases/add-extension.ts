/** Adds the extension that selects the parser, if `name` lacks one. Only `.conf` testcases have `MAX_NNB`. */
export function addExtension(name: string, text: string): string {
  if (/\.(ya?ml|conf)$/.test(name)) return name;
  return /^MAX_NNB *:/m.test(text) ? `${name}.conf` : `${name}.yaml`;
}
