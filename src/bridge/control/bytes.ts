/** Servers and RESP hold bytes, a character each; people and JSON have text, which is taken to be UTF-8. */

export function textOf(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}

export function bytesOf(text: string | Uint8Array): string {
  return Buffer.from(text).toString('latin1');
}
