/**
 * Every fault that a user, a script, the control port or a randomized test can inject, keyed by
 * input type. The effects are implemented in `engine/faults/faultHandlers.ts`, and the Chinese text
 * is in `chinese.table.ts` under the same key.
 */
import { HOUR_US } from '../../base/timeUnits.ts';
import { REPLICATION_DELAY_US_MAX } from '../limits.ts';
import type { FaultRow, FieldValues } from './FaultRow.ts';
import { MESSAGE_TYPES } from './messageTypes.ts';
import { SERVER, SUPERVISOR_FAULTS } from './supervisorFaults.table.ts';
import { CLIENT_FAULTS } from './clientFaults.table.ts';

const NODE = { is: 'node' } as const;
const GROUP = { is: 'group' } as const;
const MESSAGE = { is: 'choice', of: MESSAGE_TYPES, drawn: 50 } as const;
const YEAR_US = 8_760 * HOUR_US;

const FAULTS = {
  'node.kill': {
    fields: { node: NODE },
    needs: 'alive',
    leaves: 'dead',
    undoneBy: 'node.restart',
    trace: 'fault.kill',
    event: '{{node}} is killed (kill -9)',
    mark: 'kill {{node}}',
    random: { weight: 5 },
    offers: {
      kill: {
        name: 'Kill',
        signal: 'SIGKILL: the process ends immediately and its connections close',
        keys: 'K',
        toolbar: 'word',
        icon: 'skull',
      },
    },
    forms: [
      {
        control: 'KILL port',
        about: 'kill the node (kill -9); its connections close and its port refuses new ones',
        lesson: 'kill {node}',
      },
    ],
  },
  /** The process exits later, or not at all if it cannot save, so the row has no `leaves`. */
  'node.shutdown': {
    fields: { node: NODE },
    needs: 'running',
    undoneBy: 'node.restart',
    trace: 'fault.shutdown',
    event: '{{node}} is told to shut down (SIGTERM)',
    mark: 'shut down {{node}}',
    random: { weight: 1 },
    offers: {
      shutdown: {
        name: 'Shut down gracefully',
        signal: 'SIGTERM: the process waits for its replicas, saves if configured, and exits',
        keys: 'Shift K',
        icon: 'power',
      },
    },
    forms: [
      {
        control: 'SIGTERM port',
        about: 'shut the node down gracefully; it waits for its replicas before it exits',
        lesson: 'shut down {node}',
      },
    ],
  },
  'node.restart': {
    fields: {
      node: NODE,
      /** `dataLost` deletes the snapshot and the AOF, and keeps nodes.conf and the configuration. */
      files: { is: 'choice', of: ['kept', 'lost', 'dataLost'], drawn: 20 },
      /** The server that the node runs from now on, also after later restarts. */
      server: SERVER,
      /** `repaired` removes whatever the server cannot read from its configuration and nodes.conf. */
      config: { is: 'choice', of: ['kept', 'repaired'], drawn: 0, isOptional: true },
      /** Directives that override the configuration file for this start only. */
      directives: { is: 'directives', isOptional: true },
      /** `new` gives the machine a different IP address, like a recreated container. */
      address: { is: 'choice', of: ['same', 'new'], drawn: 0, isOptional: true },
      /**
       * In a simulation that serves real clients, all machines share one IP address, so a node
       * changes its address by changing its port.
       */
      port: { is: 'whole', min: 1, max: 65_535, drawn: [], isOptional: true },
    },
    needs: 'powered',
    leaves: 'up',
    trace: 'fault.restart',
    event: '{{node}} is restarted{{server}} {{files}}{{config}}{{address}}{{directives}}',
    mark: 'restart {{node}}',
    random: { weight: 1 },
    offers: {
      restart: {
        name: 'Restart',
        signal: 'Starts the process again with its nodes.conf and data files',
        keys: 'R',
        toolbar: 'word',
        icon: 'rotate',
        with: { files: 'kept' },
        needs: 'dead',
      },
      restartEmpty: {
        name: 'Restart without files',
        signal: 'Starts the process without its files, so it has a new identity and no data',
        keys: 'Shift R',
        icon: 'rotate',
        with: { files: 'lost' },
        needs: 'dead',
      },
      restartWithAof: {
        name: 'Restart with appendonly yes',
        signal:
          'Loads the append-only file. Without one, the node starts empty even if it has a dump.rdb',
        keys: 'Shift A',
        icon: 'rotate',
        with: { files: 'kept', directives: '--appendonly yes' },
        needs: 'dead',
      },
      restartElsewhere: {
        name: 'Restart at another address',
        signal:
          'Keeps the files but changes the address, like a recreated container. Other nodes must learn the new address first',
        keys: 'Shift E',
        icon: 'rotate',
        with: { files: 'kept', address: 'new' },
        needs: 'dead',
      },
    },
    forms: [
      {
        control:
          'RESTART port [AS server] [WITHOUT-FILES] [WITHOUT-DATA] [REPAIRED] [AT port] [--directive value ...]',
        about:
          'restart the node, with its files or as a new empty node; AS changes its server and AT its port permanently; WITHOUT-DATA keeps only its configuration and nodes.conf, and REPAIRED fixes those for its server; directives apply to this start only',
        lesson: 'restart {node}',
        with: { files: 'kept' },
        options: {
          AS: {},
          'WITHOUT-FILES': { files: 'lost' },
          'WITHOUT-DATA': { files: 'dataLost' },
          REPAIRED: { config: 'repaired' },
          AT: { address: 'new' },
        },
      },
      { lesson: 'restart {node} without files', with: { files: 'lost' } },
      { lesson: 'restart {node} without data', with: { files: 'dataLost' } },
    ],
  },
  'node.pause': {
    fields: { node: NODE },
    needs: 'running',
    leaves: 'paused',
    undoneBy: 'node.resume',
    trace: 'fault.pause',
    event: '{{node}} is paused (SIGSTOP)',
    mark: 'pause {{node}}',
    random: { weight: 2 },
    offers: {
      pause: {
        name: 'Pause',
        signal: 'SIGSTOP: the process freezes, but its connections stay open',
        keys: 'P',
        toolbar: 'word',
        icon: 'pause',
      },
    },
    forms: [
      {
        control: 'PAUSE port',
        about:
          'freeze the node (SIGSTOP); it stops responding, but its port still accepts connections',
        lesson: 'pause {node}',
      },
    ],
  },
  'node.resume': {
    fields: { node: NODE },
    needs: 'paused',
    leaves: 'up',
    trace: 'fault.resume',
    event: '{{node}} is resumed (SIGCONT)',
    mark: 'resume {{node}}',
    offers: {
      resume: {
        name: 'Resume',
        signal: 'SIGCONT: the process continues where it stopped',
        keys: 'P',
        toolbar: 'word',
        icon: 'play',
      },
    },
    forms: [
      { control: 'RESUME port', about: 'resume a paused node (SIGCONT)', lesson: 'resume {node}' },
    ],
  },
  'host.powerCut': {
    fields: { node: NODE },
    needs: 'powered',
    leaves: 'off',
    undoneBy: 'host.powerOn',
    isOfMachine: true,
    trace: 'fault.powerCut',
    event: '{{node}} loses power',
    mark: 'power cut {{node}}',
    random: { weight: 2 },
    offers: {
      powerCut: {
        name: 'Cut power',
        signal:
          'The host stops responding. Writes not yet on disk are lost, and other nodes are not notified',
        keys: 'O',
        toolbar: 'word',
        icon: 'unplug',
      },
    },
    forms: [
      {
        control: 'POWEROFF port',
        about: 'power off the host; data not yet on disk is lost, and peers are not notified',
        lesson: 'power off {node}',
      },
    ],
  },
  'host.powerOn': {
    fields: { node: NODE },
    needs: 'unpowered',
    leaves: 'up',
    isOfMachine: true,
    trace: 'fault.powerOn',
    event: '{{node}} is powered on',
    mark: 'power on {{node}}',
    offers: {
      powerOn: {
        name: 'Power on',
        signal: 'The host boots, and its services start from the files on its disk',
        keys: 'O',
        toolbar: 'word',
        icon: 'plug',
      },
    },
    forms: [
      {
        control: 'POWERON port',
        about: 'power on the host and start the node',
        lesson: 'power on {node}',
      },
    ],
  },
  /**
   * Drops all traffic from the hosts of `from` to the hosts of `to`. With `both`, it also drops the
   * reverse direction.
   */
  'link.cut': {
    fields: {
      from: GROUP,
      to: GROUP,
      ways: { is: 'choice', of: ['both', 'one'], drawn: 25 },
      /**
       * Also cuts off the `from` nodes from the workload's clients. In a one-way partition, the
       * clients' requests still arrive.
       */
      clients: { is: 'flag', drawn: 40 },
      /** Partitions only the cluster bus, or only the other traffic. Defaults to both. */
      plane: { is: 'choice', of: ['bus', 'data'], drawn: 0, isOptional: true },
      /** Single instances of the clients in each group. `clients` does not apply to the first list. */
      fromInstances: { is: 'instances', isOptional: true },
      toInstances: { is: 'instances', isOptional: true },
      /** An instance in a site is on that site's side, unless the cut has this flag or mentions any client. */
      sparesClients: { is: 'flag', drawn: 0, isOptional: true },
    },
    undoneBy: 'link.heal',
    trace: 'fault.cut',
    event: 'the network is partitioned between {{from}} and {{to}}',
    mark: 'isolate {{node}}',
    random: { weight: 7 },
    offers: {
      /**
       * Clients that are in no site can still reach the isolated nodes, as when only the network
       * between the nodes fails.
       */
      isolate: {
        name: 'Isolate',
        signal:
          'Partitions the selected nodes from the other nodes, with the clients on the sides that you choose',
        link: 'Cut it',
        keys: 'X',
        toolbar: 'word',
        icon: 'split',
        with: { ways: 'both', clients: false },
      },
    },
    forms: [
      {
        control: 'CUT a b',
        about:
          'partition a from b; each is a comma-separated list of ports, and b may be * (all other nodes)',
        lesson: 'cut {a} from {b}',
        with: { ways: 'both', clients: false },
      },
      {
        control: 'CUT-ONE-WAY a b',
        about: 'drop traffic from a to b, but not from b to a',
        with: { ways: 'one', clients: false },
      },
      {
        lesson: 'cut {a} from {b} but not from clients',
        with: { ways: 'both', clients: false, sparesClients: true },
      },
      {
        lesson: 'cut {a} from {b} one way but not from clients',
        with: { ways: 'one', clients: false, sparesClients: true },
      },
    ],
  },
  /** Adds latency to each packet between the two groups. */
  'link.slow': {
    fields: {
      from: GROUP,
      to: GROUP,
      addedUs: {
        is: 'whole',
        min: 1,
        max: 60_000_000,
        drawn: [5000, 50_000, 300_000, 2_000_000],
      },
      /** Defaults to both directions. */
      ways: { is: 'choice', of: ['both', 'one'], drawn: 0, isOptional: true },
    },
    undoneBy: 'link.heal',
    trace: 'fault.slow',
    event: 'the network between {{from}} and {{to}} becomes slow',
    mark: 'slow link {{node}}',
    random: { weight: 2, feature: 'links' },
    offers: {
      slow: {
        name: 'Slow its links (+200 ms)',
        signal: 'Adds latency to all traffic between the selected nodes and the other nodes',
        link: 'Slow it (+200 ms)',
        keys: 'L',
        icon: 'snail',
        with: { addedUs: 200_000 },
      },
    },
    // The control port's LATENCY command is defined in `formats/faults/faultPhrases.ts` rather than
    // here, because it can also set the base network latency.
    forms: [
      { lesson: 'slow {a} to {b} by {ms} ms' },
      { lesson: 'slow {a} to {b} one way by {ms} ms', with: { ways: 'one' } },
    ],
  },
  'link.lossy': {
    fields: {
      from: GROUP,
      to: GROUP,
      lossPermille: { is: 'whole', min: 1, max: 990, drawn: [10, 100, 400] },
    },
    undoneBy: 'link.heal',
    trace: 'fault.lossy',
    event: 'the network between {{from}} and {{to}} starts dropping packets',
    mark: 'lossy link {{node}}',
    random: { weight: 2, feature: 'links' },
    offers: {
      lossy: {
        name: 'Lose 30 % of packets',
        signal:
          'Drops packets between the selected nodes and the other nodes; TCP retransmits them',
        link: 'Lose 30 % of its packets',
        keys: 'Shift L',
        icon: 'weak',
        with: { lossPermille: 300 },
      },
    },
    forms: [{ lesson: 'lose {percent} % from {a} to {b}' }],
  },
  /** The sequence diagram offers the two message faults, so they have no menu entries. */
  'message.delay': {
    fields: {
      from: GROUP,
      to: GROUP,
      message: MESSAGE,
      delayUs: { is: 'whole', min: 1_000, max: 60_000_000, drawn: [] },
    },
    trace: 'fault.delayMessage',
    event: 'the next {{message}} message from {{from}} to {{to}} is set to be delayed ({{amount}})',
    mark: 'delay message',
    offers: {},
    forms: [{ lesson: 'delay next {message} from {a} to {b} by {ms} ms' }],
  },
  'message.lose': {
    fields: { from: GROUP, to: GROUP, message: MESSAGE },
    trace: 'fault.loseMessage',
    event: 'the next {{message}} message from {{from}} to {{to}} is set to be lost',
    mark: 'lose message',
    offers: {},
    forms: [{ lesson: 'lose next {message} from {a} to {b}' }],
  },
  /** Delays the replication stream to this node; see `engine/replication/streamDelay.ts`. */
  'replica.slow': {
    fields: {
      node: NODE,
      addedUs: { is: 'whole', min: 1_000, max: REPLICATION_DELAY_US_MAX, drawn: [2_000_000] },
    },
    needs: 'powered',
    lasts: 'once',
    undoneBy: 'replica.restore',
    trace: 'fault.replicaSlow',
    event: 'replication to {{node}} is delayed ({{amount}})',
    mark: 'slow replica {{node}}',
    random: { weight: 1 },
    offers: {
      slowReplica: {
        name: 'Slow this replica (+2 s)',
        signal: 'Each write waits 2 s in the master’s output buffer before it is sent to this node',
        keys: 'W',
        icon: 'snail',
        with: { addedUs: 2_000_000 },
      },
    },
    forms: [
      {
        control: 'REPLICA port SLOW ms',
        about: 'make its master send the replication stream to this node later by ms',
        lesson: 'delay replication to {node} by {ms} ms',
      },
    ],
  },
  'replica.restore': {
    fields: { node: NODE },
    needs: 'powered',
    trace: 'fault.replicaRestored',
    event: 'replication to {{node}} is back to normal',
    mark: 'replica restored {{node}}',
    offers: {
      restoreReplica: {
        name: 'Stop slowing this replica',
        signal: 'Its master sends the waiting writes, and the replica catches up',
        keys: 'W',
        icon: 'snail',
      },
    },
    forms: [
      {
        control: 'REPLICA port NORMAL',
        about: 'remove the delay that REPLICA SLOW added',
        lesson: 'restore replication to {node}',
      },
    ],
  },
  /** The disk is full: existing bytes can be overwritten, but files cannot grow or be rewritten. */
  'disk.fill': {
    fields: { node: NODE },
    needs: 'powered',
    lasts: 'once',
    undoneBy: 'disk.free',
    isOfMachine: true,
    trace: 'fault.diskFull',
    event: 'the disk of {{node}} is full',
    mark: 'disk full {{node}}',
    random: { weight: 3, feature: 'machines' },
    offers: {
      fillDisk: {
        name: 'Fill its disk',
        signal: 'No space left on device: snapshots fail, and then writes are rejected (MISCONF)',
        keys: 'I',
        toolbar: 'icon',
        icon: 'disk',
      },
    },
    forms: [{ control: 'DISK port FULL', about: 'fill the disk, so that snapshots fail' }],
  },
  /** Adds latency to each fsync. */
  'disk.slow': {
    fields: {
      node: NODE,
      addedUs: {
        is: 'whole',
        min: 1_000,
        max: 60_000_000,
        drawn: [20_000, 300_000, 2_000_000],
      },
    },
    needs: 'powered',
    lasts: 'once',
    undoneBy: 'disk.free',
    isOfMachine: true,
    trace: 'fault.diskSlow',
    event: 'the disk of {{node}} becomes slow ({{amount}} for each fsync)',
    mark: 'slow disk {{node}}',
    random: { weight: 3, feature: 'machines' },
    offers: {
      slowDisk: {
        name: 'Slow its disk (+1 s)',
        signal: 'Each fsync takes one second longer, and saving nodes.conf blocks the whole node',
        keys: 'Shift I',
        icon: 'disk',
        with: { addedUs: 1_000_000 },
      },
    },
    forms: [{ control: 'DISK port SLOW ms', about: 'add this delay to each fsync' }],
  },
  'disk.free': {
    fields: { node: NODE },
    needs: 'powered',
    isOfMachine: true,
    trace: 'fault.diskFree',
    event: 'the disk of {{node}} is back to normal',
    mark: 'disk restored {{node}}',
    offers: {
      freeDisk: {
        name: 'Restore its disk',
        signal: 'Restores disk space and speed. The next successful snapshot clears MISCONF',
        keys: 'I',
        toolbar: 'icon',
        icon: 'disk',
      },
    },
    forms: [{ control: 'DISK port FREE', about: 'restore the free space and speed of the disk' }],
  },
  /** Truncates the newest incremental append-only file. */
  'disk.tear': {
    fields: { node: NODE, bytes: { is: 'whole', min: 1, max: 1_000_000_000, drawn: [5] } },
    needs: 'dead',
    trace: 'fault.tear',
    event: 'the append-only file of {{node}} loses {{bytes}} bytes',
    mark: 'truncate {{node}}',
    offers: {
      tearAof: {
        name: 'Truncate its append-only file',
        signal: 'Removes the last 5 bytes. aof-load-truncated determines whether the node starts',
        keys: 'Shift T',
        icon: 'disk',
        with: { bytes: 5 },
      },
    },
    forms: [
      {
        control: 'DISK port TEAR bytes',
        about: 'truncate the append-only file of a dead node by this many bytes',
      },
    ],
  },
  /** Four bytes in the middle of a file are overwritten. */
  'disk.spoil': {
    fields: { node: NODE, file: { is: 'choice', of: ['aof', 'rdb'], drawn: 50 } },
    needs: 'dead',
    trace: 'fault.spoil',
    event: 'a file on {{node}} is corrupted ({{file}})',
    mark: 'corrupt {{node}}',
    offers: {
      spoilAof: {
        name: 'Corrupt its append-only file',
        signal: 'Overwrites four bytes in the middle, so the node cannot start from this file',
        keys: 'Shift U',
        icon: 'disk',
        with: { file: 'aof' },
      },
      spoilRdb: {
        name: 'Corrupt its dump.rdb',
        signal: 'Overwrites four bytes in the middle, so the node cannot start from this file',
        keys: 'Shift B',
        icon: 'disk',
        with: { file: 'rdb' },
      },
    },
    forms: [
      {
        control: 'DISK port CORRUPT AOF',
        about: 'overwrite four bytes in the middle of the newest incremental AOF of a dead node',
        with: { file: 'aof' },
      },
      {
        control: 'DISK port CORRUPT RDB',
        about: 'overwrite four bytes in the middle of the RDB file of a dead node',
        with: { file: 'rdb' },
      },
    ],
  },
  /** The machine's wall clock jumps forward or back. Elapsed time is unaffected. */
  'clock.jump': {
    fields: {
      node: NODE,
      byUs: {
        is: 'whole',
        min: -YEAR_US,
        max: YEAR_US,
        drawn: [-60_000_000, -2_000_000, 1_000_000, 20_000_000],
      },
    },
    needs: 'powered',
    lasts: 'adds',
    undoneBy: 'clock.right',
    isOfMachine: true,
    trace: 'fault.clockJump',
    event: 'the clock of {{node}} jumps by {{amount}}',
    mark: 'clock {{node}}',
    random: { weight: 3, feature: 'machines' },
    offers: {
      clockAhead: {
        name: 'Clock +1 h',
        signal:
          'The wall clock jumps an hour ahead, so keys expire early and healthy peers appear to time out',
        keys: 'J',
        toolbar: 'icon',
        icon: 'clock',
        with: { byUs: HOUR_US },
      },
      clockBack: {
        name: 'Clock −1 h',
        signal: 'The wall clock jumps an hour back, so keys expire late and failures go undetected',
        keys: 'Shift J',
        icon: 'clock',
        with: { byUs: -HOUR_US },
      },
    },
    forms: [
      {
        control: 'CLOCK port ms',
        about: 'shift the wall clock of the node by ms, backwards if negative',
      },
    ],
  },
  'clock.right': {
    fields: { node: NODE },
    needs: 'powered',
    isOfMachine: true,
    trace: 'fault.clockRight',
    event: 'the clock of {{node}} is corrected',
    mark: 'clock corrected {{node}}',
    offers: {
      clockRight: {
        name: 'Correct its clock',
        signal: 'Sets the wall clock back to the correct time',
        keys: 'J',
        toolbar: 'icon',
        icon: 'clock',
      },
    },
    forms: [
      {
        control: 'CLOCK port RIGHT',
        about: 'reset the wall clock of the node to the correct time',
      },
    ],
  },
  /**
   * The node's hostname stops resolving, as when a container is removed. A server that looks it up
   * blocks for `answerUs` before the lookup fails.
   */
  'name.lose': {
    fields: {
      node: NODE,
      answerUs: { is: 'whole', min: 0, max: 60_000_000, drawn: [0, 5_000_000] },
    },
    needs: 'powered',
    lasts: 'once',
    undoneBy: 'name.back',
    trace: 'fault.nameLost',
    event: 'the hostname of {{node}} stops resolving (lookups fail after {{amount}})',
    mark: 'DNS failure {{node}}',
    offers: {
      loseName: {
        name: 'Fail DNS lookups',
        signal: 'Lookups of its hostname fail immediately, as when a container has been removed',
        keys: 'N',
        icon: 'name',
        with: { answerUs: 0 },
      },
      loseNameSlowly: {
        name: 'Fail DNS lookups after 5 s',
        signal:
          'Each lookup blocks the caller for 5 s, so Sentinels enter TILT mode and do not fail over',
        keys: 'Shift N',
        icon: 'name',
        with: { answerUs: 5_000_000 },
      },
    },
    forms: [
      {
        control: 'NAME port GONE',
        about: 'make DNS lookups of the node fail immediately',
        with: { answerUs: 0 },
      },
      {
        control: 'NAME port SLOW ms',
        about: 'make DNS lookups of the node fail after blocking the caller for ms',
      },
    ],
  },
  /** The hostname resolves again, to the machine's current address. */
  'name.back': {
    fields: { node: NODE },
    needs: 'powered',
    trace: 'fault.nameBack',
    event: 'the hostname of {{node}} resolves again',
    mark: 'DNS restored {{node}}',
    offers: {
      nameBack: {
        name: 'Restore DNS lookups',
        signal:
          'The hostname resolves to the node’s current address, even after a restart at another address',
        keys: 'N',
        icon: 'name',
      },
    },
    forms: [{ control: 'NAME port BACK', about: 'make DNS lookups of the node succeed again' }],
  },
  ...SUPERVISOR_FAULTS,
  ...CLIENT_FAULTS,
  /** Undoes one link fault by its id (see `LinkFault`), or all of them. */
  'link.heal': {
    fields: { fault: { is: 'linkFault' } },
    trace: 'fault.heal',
    event: 'a network fault is healed',
    mark: 'heal',
    offers: {
      heal: {
        name: 'Heal',
        signal: 'Removes all partitions, added latency and packet loss',
        keys: 'H',
        toolbar: 'word',
        icon: 'heart',
        with: { fault: 'all' },
      },
    },
    // The control port's HEAL command also removes all link faults, and in addition restores the
    // base network latency.
    forms: [{ lesson: 'heal', with: { fault: 'all' } }],
  },
} as const satisfies Readonly<Record<string, FaultRow>>;

type Faults = typeof FAULTS;
export type FaultType = keyof Faults;

/** The input that injects a fault. */
export type FaultInput<Type extends FaultType = FaultType> = {
  [T in Type]: { readonly type: T } & FieldValues<Faults[T]['fields']>;
}[Type];

/** The names of a fault's UI actions. */
export type ActionOf<Type extends FaultType> = keyof Faults[Type]['offers'];
export type FaultAction = { [T in FaultType]: ActionOf<T> }[FaultType];

type IconOf<Offer> = Offer extends { readonly icon: infer Icon } ? Icon : never;
export type FaultIcon = { [T in FaultType]: IconOf<Faults[T]['offers'][ActionOf<T>]> }[FaultType];

/** The trace event kinds of faults. */
export type FaultTrace = Faults[FaultType]['trace'];

/** The type of an arbitrary row of the fault table. */
export type AnyFault = FaultRow & { readonly trace: FaultTrace; readonly undoneBy?: FaultType };
export const FAULT_ROWS: Readonly<Record<FaultType, AnyFault>> = FAULTS;
export const FAULT_TYPES = Object.keys(FAULTS) as readonly FaultType[];
/** Maps a fault's trace event kind to its row. */
export const FAULT_BY_TRACE: Readonly<Record<string, AnyFault | undefined>> = Object.fromEntries(
  FAULT_TYPES.map((type) => [FAULT_ROWS[type].trace, FAULT_ROWS[type]]),
);
