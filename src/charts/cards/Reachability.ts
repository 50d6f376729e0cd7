/** Tells which nodes the network faults separate. A fault applies to the machines of its nodes. */
import type { RunSummary } from '../../protocol/Summary.ts';
import type { CutPlane, LinkFault, WorldInput } from '../../protocol/WorldInput.ts';

export type Side = readonly number[];

interface FaultOnMachines {
  readonly fault: LinkFault;
  readonly from: ReadonlySet<string>;
  readonly to: ReadonlySet<string>;
}

export class Reachability {
  readonly #ips: readonly string[];
  readonly #faults: readonly FaultOnMachines[];

  constructor({ nodes, faults }: Pick<RunSummary, 'nodes' | 'faults'>) {
    const ips = nodes.map(({ ip }) => ip);
    const machines = (group: Side): Set<string> => new Set(group.map((node) => ips[node] ?? ''));
    this.#ips = ips;
    this.#faults = faults.map((fault) => ({
      fault,
      from: machines(fault.from),
      to: machines(fault.to),
    }));
  }

  /** The faults that affect the packets from one node to another. */
  faultsOn(sender: number, receiver: number): readonly LinkFault[] {
    const [a = '', b = ''] = [this.#ips[sender], this.#ips[receiver]];
    if (a === b) return [];
    return this.#faults.flatMap(({ fault, from, to }) =>
      (from.has(a) && to.has(b)) || (fault.ways === 'both' && from.has(b) && to.has(a))
        ? fault
        : [],
    );
  }

  drops(sender: number, receiver: number, plane: CutPlane): boolean {
    return this.faultsOn(sender, receiver).some(
      (fault) => fault.kind === 'cut' && (fault.plane ?? plane) === plane,
    );
  }

  /** Whether the clients get no reply from a node because of a network partition. */
  isCutFromClients(node: number): boolean {
    return this.#faults.some(
      ({ fault, from }) =>
        fault.kind === 'cut' &&
        fault.clients &&
        fault.plane !== 'bus' &&
        from.has(this.#ips[node] ?? ''),
    );
  }

  /** Groups the nodes so that no packet passes between two groups, in either direction. */
  sides(nodes: Side): readonly Side[] {
    const isSevered = (a: number, b: number): boolean =>
      (['bus', 'data'] as const).every(
        (plane) => this.drops(a, b, plane) && this.drops(b, a, plane),
      );
    return nodes.reduce<readonly Side[]>((sides, node) => {
      const joined = sides.filter((side) => side.some((other) => !isSevered(node, other)));
      const merged = [...joined.flat(), node].sort((a, b) => a - b);
      return [...sides.filter((side) => !joined.includes(side)), merged];
    }, []);
  }

  /** The faults that lie between the sides, as opposed to those within one side. */
  partitionsBetween(sides: readonly Side[]): readonly LinkFault[] {
    const between = new Set(
      sides.flatMap((side, at) =>
        sides
          .slice(at + 1)
          .flat()
          .flatMap((b) => side.flatMap((a) => [...this.faultsOn(a, b), ...this.faultsOn(b, a)])),
      ),
    );
    return [...between].filter(({ kind }) => kind === 'cut');
  }

  /**
   * Returns the inputs that move some nodes, with the other nodes of their machines, to another side
   * of the partition. Returns no inputs if the sides would stay the same.
   *
   * @param target an index into `sides`, or -1 for a new side
   */
  moveTo(sides: readonly Side[], nodes: Side, target: number): readonly WorldInput[] {
    const ips = new Set(nodes.map((node) => this.#ips[node]));
    const moved = sides.flat().filter((node) => ips.has(this.#ips[node]));
    const next = [...(target < 0 ? [[]] : []), ...sides]
      .map((side, at) => ({
        isClosed: side.length > 0 && side.every((node) => this.isCutFromClients(node)),
        nodes: [
          ...side.filter((node) => !moved.includes(node)),
          ...(at === Math.max(0, target) ? moved : []),
        ].sort((a, b) => a - b),
      }))
      .filter((side) => side.nodes.length > 0);
    const keyOf = (all: readonly Side[]): string => all.map(String).sort().join(';');
    if (keyOf(next.map((side) => side.nodes)) === keyOf(sides)) return [];
    const heals = this.partitionsBetween(sides).map(({ id }): WorldInput => ({
      type: 'link.heal',
      fault: id,
    }));
    return [...heals, ...cutsBetween(next)];
  }
}

interface NextSide {
  readonly nodes: Side;
  /** Whether the side is cut off from the clients too. */
  readonly isClosed: boolean;
}

/** Only the `from` side of a cut can lose its clients, so the closed sides come first. */
function cutsBetween(sides: readonly NextSide[]): readonly WorldInput[] {
  const ordered = sides.toSorted(
    (a, b) => Number(b.isClosed) - Number(a.isClosed) || a.nodes.length - b.nodes.length,
  );
  return ordered.flatMap(({ nodes, isClosed }, at) => {
    const later = ordered.slice(at + 1);
    const others = later.length > 0 || !isClosed ? later : ordered.slice(0, at);
    const to = others.flatMap((side) => side.nodes);
    const cut = { type: 'link.cut', from: nodes, to, ways: 'both', clients: isClosed } as const;
    return to.length === 0 ? [] : cut;
  });
}
