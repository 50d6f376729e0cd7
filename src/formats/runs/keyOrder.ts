/**
 * A run's record by names in alphabetical order: tools that write JSON anew (`jq -S`, editors, databases) may sort them.
 *
 * Only directives mean something by their order, as the lines of a file do. It is kept beside them, in lists, which
 * nobody sorts.
 */
import type { Fields } from './difference.ts';

/** Names of the directives of each setup that has some, in the order in which `inOrder` comes upon them. */
export type DirectiveOrders = readonly (readonly string[])[];

const DIRECTIVES = 'config';

export function ordersIn(value: unknown): DirectiveOrders {
  const orders: (readonly string[])[] = [];
  sorted(value, (directives) => {
    orders.push(Object.keys(directives));
    return directives;
  });
  return orders;
}

/** The same content, whatever order its names had; directives in theirs. */
export function inOrder(value: unknown, orders: DirectiveOrders): unknown {
  let next = 0;
  return sorted(value, (directives) => {
    const names = orders[next++] ?? [];
    const known = names.filter((name) => Object.hasOwn(directives, name));
    return { ...Object.fromEntries(known.map((name) => [name, directives[name]])), ...directives };
  });
}

function sorted(value: unknown, order: (directives: Fields) => Fields): unknown {
  if (Array.isArray(value)) return value.map((one) => sorted(one, order));
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(
    entries.map(([name, one]) => [
      name,
      name === DIRECTIVES && isRecord(one) ? order(one) : sorted(one, order),
    ]),
  );
}

function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
