/** Characters that look like a space, or like nothing. */
const INVISIBLE = /[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** Formats a key so that no other key looks the same. One with odd spaces or invisible characters becomes a JSON string. */
export function formatKeyName(key: string): string {
  const isPlain = key.split(' ').every((word) => word !== '' && word.search(INVISIBLE) < 0);
  if (isPlain && !key.startsWith('"')) return key;
  // A page shows several spaces as one.
  return JSON.stringify(key).replace(INVISIBLE, (character, index: number, json: string) =>
    character === ' ' && json[index - 1] !== ' ' ? ' ' : character.split('').map(escapeCodeUnit).join(''),
  );
}

function escapeCodeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
