/** Reverses the percent-encoding that chat apps and mail programs apply to a URL fragment. */

/** The beginning of a link that holds encoded data, unlike the address of a named page. */
const DATA_LINK = /^(?:(?:v?s|l|hw)\d+|ask|test)\./;

/**
 * Returns the address without invisible characters and encoded punctuation. In a link that holds
 * data, white space becomes `%20`, because only `repairLink` can tell whether the data continues.
 */
export function normalizeAddress(address: string): string {
  // Encoded punctuation after a literal `?` belongs to the value of an option.
  const [, path = '', options = ''] = /^([^?]*)(.*)$/s.exec(address) ?? [];
  const [start = '', ...rest] = decode(path).split('?');
  const visible = start.replaceAll(/[\p{Cf}\p{Cs}]/gu, '');
  const joined = visible.replace(/^[^.]*/, (prefix) => prefix.replaceAll(/\s/g, ''));
  const normalized = encodeURI((DATA_LINK.test(joined) ? joined : visible).replaceAll(/\s+/g, ' '));
  return [normalized, ...rest].join('?') + options;
}

/** Whether a normalized address holds data that has white space, or that may have a foreign ending. */
export function mayNeedRepair(link: string): boolean {
  return DATA_LINK.test(link) && /^[\w.-]*(?:%20|[_-]\.{0,3}(?![\w.-]))/.test(link);
}

function decode(text: string): string {
  return text.replaceAll(
    /(?:%[\da-f]{2})+/gi,
    (encoded) => new URLSearchParams(`text=${encoded}`).get('text') ?? '',
  );
}
