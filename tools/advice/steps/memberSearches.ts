/** The steps that change the members of a cluster. */
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import type { StepSearch } from '../Attempt.ts';
import {
  hasRole,
  idOf,
  isUp,
  listServers,
  masterOf,
  readInfo,
  readNodeLines,
} from '../readState.ts';

const FORGET_WITHIN_MS = 60_000;

export const MEMBER_SEARCHES = {
  clusterMeet: {
    modes: ['cluster'],
    emptyNodes: 1,
    prepare(attempt) {
      // The new node may be a cluster of its own, whose epoch is higher.
      const lines = ['CLUSTER SET-CONFIG-EPOCH 100', 'CLUSTER ADDSLOTSRANGE 0 16383'];
      if (attempt.chance(40)) attempt.bed.send(attempt.bed.nodes.length - 1, ...lines);
    },
    plan(attempt) {
      const { bed } = attempt;
      const added = bed.nodes.length - 1;
      const member = attempt.pickServer((node) => node !== added && isUp(bed, node));
      const node = attempt.chance(60) ? added : attempt.pickServer((one) => isUp(bed, one));
      if (member === undefined || node === undefined || !isUp(bed, node)) return null;
      const id = idOf(bed, node);
      const isListed = readNodeLines(bed, member).some((line) => line.startsWith(id));
      const isEmpty = readInfo(bed, node, 'CLUSTER INFO')['cluster_slots_assigned'] === '0';
      // A node of another cluster that is not met is no part of the deployment.
      if (node !== added && bed.statusOf(added).slots > 0) return null;
      if (attempt.violates('cluster_slots_assigned:0', () => isListed || isEmpty)) return null;
      const [from = member, to = node] = attempt.shuffle([member, node]);
      return () => {
        bed.send(from, attempt.fill(COMMANDS.clusterMeet.meet, { port: bed.portOf(to) }));
        if (!isListed && !isEmpty) attempt.requireKeys(attempt.firstKeys);
      };
    },
  },

  clusterForget: {
    modes: ['cluster'],
    prepare(attempt) {
      const node = attempt.pickServer(() => true);
      if (node !== undefined) attempt.bed.give({ type: 'node.kill', node });
    },
    plan(attempt) {
      const { bed } = attempt;
      const gone = attempt.pickServer((node) => bed.statusOf(node).state === 'dead');
      const others = listServers(bed).filter((node) => node !== gone);
      if (gone === undefined || !others.every((node) => isUp(bed, node))) return null;
      const [id, ...fields] =
        readNodeLines(bed, attempt.pick(others) ?? 0)
          .find((line) => line.includes(`:${bed.portOf(gone)}@`))
          ?.split(' ') ?? [];
      if (id === undefined || fields.length > 7) return null;
      // The node is gone whether or not the operator takes the step.
      attempt.retired.add(gone);
      const forget = attempt.fill(COMMANDS.clusterForget.forget, { id });
      const actions = others.map((node) => () => bed.send(node, forget));
      return () => attempt.inAnyOrder(actions, FORGET_WITHIN_MS / others.length);
    },
  },

  clusterReset: {
    modes: ['cluster'],
    plan(attempt) {
      const { bed, data } = attempt;
      // The cluster needs a replica's data unless its master is running and has all of it.
      const isSpare = (node: number): boolean => {
        if (!hasRole(bed, node, 'replica'))
          return isUp(bed, node) && bed.statusOf(node).slots === 0;
        const master = masterOf(bed, node);
        if (master < 0 || !hasRole(bed, master, 'master')) return false;
        const atMaster = data.listHeld(master);
        return data.listHeld(node).every((key) => atMaster.includes(key));
      };
      const node = attempt.pickServer(isSpare);
      if (node === undefined) return null;
      return () => {
        bed.send(node, COMMANDS.clusterReset.reset);
        attempt.pause();
        if (attempt.says('run SAVE')) bed.send(node, 'SAVE');
        const hasAof = bed.setup.config['appendonly'] === 'yes';
        if (attempt.says('BGREWRITEAOF') && hasAof) bed.send(node, 'BGREWRITEAOF');
      };
    },
  },
} satisfies Partial<Record<keyof typeof COMMANDS, StepSearch>>;
