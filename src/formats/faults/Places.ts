/** Who a list of faults can speak of: nodes by name or port, sites by number. */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { nodesBySite } from '../setup/sites.ts';
import type { ProcessAddInput } from '../../protocol/WorldInput.ts';
import { InputError, shortened } from '../InputError.ts';

export interface Place {
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  readonly shard: number;
}

export class Places {
  readonly nodes: Place[];
  private readonly setup: RunSetup;

  constructor(setup: RunSetup) {
    this.setup = setup;
    this.nodes = setup.processes.map(({ name, host, port, shard }) => ({
      name,
      ip: setup.hosts[host]?.ip ?? '',
      port,
      shard,
    }));
  }

  get names(): readonly string[] {
    return this.nodes.map(({ name }) => name);
  }

  get sites(): readonly (readonly number[])[] {
    return nodesBySite(this.setup, this.nodes.length);
  }

  /** Later lines may speak of it. */
  admit({ process: { name, port, shard }, on }: ProcessAddInput): void {
    this.nodes.push({
      name,
      port,
      shard,
      ip: 'ip' in on ? on.ip : (this.nodes[on.node]?.ip ?? ''),
    });
  }

  /** `A`, `7000`, `A, B and C`, `site 2`, `all`. */
  group(text: string): readonly number[] {
    const parts = text.split(/,? (?:and )(?=\S)|, ?/);
    return [...new Set(parts.flatMap((part) => this.named(part)))];
  }

  /** One of them for each machine: its power is cut once. */
  oneOfEachMachine(nodes: readonly number[]): readonly number[] {
    const hosts = nodes.map((node) => this.setup.processes[node]?.host ?? -1 - node);
    return nodes.filter((_, at) => hosts.indexOf(hosts[at] ?? 0) === at);
  }

  /** The shortest words for these nodes; `beside` are those on the other side of a link. */
  say(group: readonly number[], beside: readonly number[] = []): string {
    if (group.length > 1 && group.length + beside.length === this.nodes.length) return 'all';
    const site = this.sites.findIndex((nodes) => nodes.length > 1 && nodes.join() === group.join());
    return site >= 0 ? `site ${site + 1}` : group.map((node) => this.nodes[node]?.name).join(',');
  }

  private named(word: string): readonly number[] {
    if (word === 'all' || word === '*') return [...this.nodes.keys()];
    const [, site] = /^site (\d+)$/i.exec(word) ?? [];
    if (site !== undefined) return this.inSite(Number(site));
    const byName = this.names.indexOf(word);
    if (byName >= 0) return [byName];
    const byPort = [...this.nodes.keys()].filter((node) => String(this.nodes[node]?.port) === word);
    if (byPort.length === 1) return byPort;
    const [name, names] = [shortened(word), shortened(this.names.join(', '))];
    throw new InputError('noNode', `There is no node ${name}; there are ${names}.`, {
      name,
      names,
    });
  }

  private inSite(site: number): readonly number[] {
    const nodes = this.sites[site - 1] ?? [];
    if (nodes.length > 0) return nodes;
    const text = `No node stands in site ${site}; "sites 2" spreads the nodes over two.`;
    throw new InputError('noSite', text, { site });
  }
}
