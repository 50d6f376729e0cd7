/** Rows as a file of comma-separated values (RFC 4180) that spreadsheets read as it is meant. */

/** Null and NaN: an empty cell. */
export type Cell = string | number | null;
/** The first row names the columns. */
export type Rows = readonly (readonly Cell[])[];

/** Without this mark Excel does not take a file for UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF';

export function csvOf(rows: Rows): string {
  return BYTE_ORDER_MARK + rows.map((row) => `${row.map(cellText).join(',')}\r\n`).join('');
}

function cellText(cell: Cell): string {
  if (typeof cell !== 'string') return cell === null || !Number.isFinite(cell) ? '' : String(cell);
  // A spreadsheet would run what begins like a formula; after an apostrophe it stays text.
  const text = /^(?:\s*[=+\-@]|[\t\r])/.test(cell) ? `'${cell}` : cell;
  // Where a semicolon or a tab parts cells, a formula could begin after it.
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
