/** The compact encodings in RDB files of servers before 7.0: ziplist, zipmap and intset. */

function integer(value: number | bigint, bytes: number): string {
  const buffer = Buffer.alloc(8);
  buffer.writeBigInt64LE(BigInt(value));
  return buffer.toString('latin1', 0, bytes);
}

/** Encodes one ziplist entry. Source: redis 6.2, ziplist.c, zipTryEncoding. */
function ziplistEntry(text: string): string {
  const value = Number(text);
  if (text !== '' && String(value) === text && Number.isInteger(value)) {
    if (value >= 0 && value <= 12) return String.fromCharCode(0xf1 + value);
    const size = Math.abs(value);
    if (size < 128) return `\xfe${integer(value, 1)}`;
    if (size < 32_768) return `\xc0${integer(value, 2)}`;
    if (size < 8_388_608) return `\xf0${integer(value, 3)}`;
    if (size < 2_147_483_648) return `\xd0${integer(value, 4)}`;
    return `\xe0${integer(value, 8)}`;
  }
  const { length } = text;
  const head = length < 64 ? [length] : [0x40 | (length >> 8), length & 0xff];
  return String.fromCharCode(...head) + text;
}

export function ziplist(texts: readonly string[]): string {
  let entries = '';
  let before = 0;
  for (const text of texts) {
    const entry = String.fromCharCode(before) + ziplistEntry(text);
    entries += entry;
    before = entry.length;
  }
  const end = 10 + entries.length;
  return `${integer(end + 1, 4)}${integer(end - before, 4)}${integer(texts.length, 2)}${entries}\xff`;
}

/**
 * Encodes a hash as a zipmap. Each value is followed by one unused byte, as if it had been
 * shortened.
 */
export function hashZipmap(flat: readonly string[]): string {
  const words = flat.map((text, at) => {
    const spare = at % 2 === 1 ? '\x01' : '';
    return String.fromCharCode(text.length) + spare + text + (spare === '' ? '' : 'x');
  });
  return `${String.fromCharCode(flat.length / 2)}${words.join('')}\xff`;
}

export function intset(width: 2 | 4 | 8, sorted: readonly number[]): string {
  const values = sorted.map((value) => integer(value, width)).join('');
  return integer(width, 4) + integer(sorted.length, 4) + values;
}
