/** How often each name has occurred. */
export class Counts extends Map<string, number> {
  total = 0;

  add(name: string, times = 1): void {
    this.set(name, (this.get(name) ?? 0) + times);
    this.total += times;
  }

  /** Lists the names that have this prefix, without it, and with their counts. The commonest is first. */
  list(prefix = ''): string {
    const sorted = [...this]
      .filter(([name]) => name.startsWith(prefix))
      .toSorted(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
    return (
      sorted.map(([name, count]) => `${name.slice(prefix.length)} ${count}`).join(', ') || 'none'
    );
  }
}
