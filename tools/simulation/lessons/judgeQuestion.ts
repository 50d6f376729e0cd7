/** Compares the answer to an offered question with the run, at the step that reveals it. */
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import type { OfferedQuestion } from '../../../src/content/lessons/proposal/offerQuestions.ts';
import type { PredictionOption } from '../../../src/model/formats/lessons/Lesson.ts';
import type { RunFacts } from '../../../src/model/protocol/claims/RunFacts.ts';
import type { RecordedRun } from '../../screen/evidence/RecordedRun.ts';
import { unless, type Judgement, type Verdict } from '../../screen/Judgement.ts';
import { nodeNamed } from './Evidence.ts';
import { isStored } from './judgeCaption.ts';

interface Asked {
  readonly run: RecordedRun;
  readonly offered: OfferedQuestion;
  readonly askedUs: number;
  /** The facts at the step before the revealing one, and at that one. */
  readonly before: RunFacts;
  readonly facts: RunFacts;
}

export function judgeQuestion(asked: Asked): readonly Judgement[] {
  const { offered, facts, before } = asked;
  const { question, options } = offered.prediction;
  const trueAt = (run: RunFacts): readonly PredictionOption[] =>
    options.filter((one) => typeof one.isTrue !== 'boolean' && isTrue(one.isTrue, run));
  const [answer, ...others] = trueAt(facts);
  const kind = `question.${offered.kind}`;
  if (answer === undefined || others.length > 0)
    return [{ kind, claim: question.en, why: `${trueAt(facts).length} options are true` }];
  // These answers say that something has happened, and not that it stays away.
  const isEvent =
    /^(?:No,|20 s)/.test(answer.text.en) ||
    (offered.kind === 'successor' && answer !== options.at(-1));
  const isEarly = isEvent && trueAt(before).includes(answer);
  const why =
    unless(!isEarly, 'an earlier step shows the answer') ??
    CHECKS[offered.kind](asked, answer.text.en);
  return [{ kind, claim: `${question.en} ${answer.text.en}`, why }];
}

const CHECKS: Readonly<Record<OfferedQuestion['kind'], (asked: Asked, answer: string) => Verdict>> =
  {
    successor: ({ run, offered, askedUs, facts }, answer) => {
      const now = run.at(facts.summary.nowUs);
      const master = nodeNamed(now, /from (\S+)\?$/.exec(offered.prediction.question.en)?.[1]);
      const first = run
        .logged('role.master')
        .find((one) => one.atUs >= askedUs && one.facts['replaced'] === master);
      if (answer === 'No node')
        return unless((first?.atUs ?? Infinity) > now.nowUs, 'a node was promoted');
      return unless(first?.node === nodeNamed(now, answer), 'another node or none is promoted');
    },
    typedWrite: ({ run, offered, facts }, answer) => {
      const [, key, value] = /“SET (lesson:\S+) (\S+)”/.exec(offered.prediction.question.en) ?? [];
      if (key === undefined || value === undefined) return null;
      const now = run.at(facts.summary.nowUs);
      if (answer.startsWith('No'))
        return unless(!isStored(now, key, value), 'a current master has the value');
      const { servers } = now.world;
      const isHidden = now.dataNodes.some(
        (node) => !servers[node] || now.ask(node, 'PING') !== 'PONG',
      );
      const counts = now.dataNodes.map((node) => JSON.stringify(now.ask(node, 'GET', key)));
      return unless(
        isHidden || counts.some((reply) => /value-|CLUSTERDOWN/.test(reply)),
        'no node has the value',
      );
    },
    clientWrites: ({ facts: { summary } }, answer) => {
      const { lost } = summary.ledger;
      return unless(lost > 0 === answer.startsWith('No'), `the ledger has ${lost} lost writes`);
    },
    staysUp: ({ run, askedUs, facts }, answer) => {
      const { nowUs } = facts.summary;
      const changes = run
        .logged('cluster.state')
        .filter(({ atUs }) => atUs >= askedUs && atUs <= nowUs);
      const isDown = [...changes.slice(0, 3).map(({ atUs }) => atUs), nowUs].some((atUs) => {
        const then = run.at(atUs);
        return then.dataNodes.some((node) => then.clusterInfo(node)['cluster_state'] === 'fail');
      });
      return unless(
        isDown === answer.startsWith('No'),
        `CLUSTER INFO ${isDown ? 'has' : 'never has'} cluster_state:fail`,
      );
    },
    outage: ({ askedUs, facts }, answer) => {
      const outages = facts.summary.availability.outages.filter(({ toUs }) => toUs >= askedUs);
      const longestS = Math.max(0, ...outages.map(({ fromUs, toUs }) => (toUs - fromUs) / 1e6));
      const [least = 0, most = Infinity] = answer.startsWith('Under')
        ? [0, 1]
        : (answer.match(/\d+/g) ?? []).map(Number);
      return unless(
        longestS >= least && longestS < most,
        `the longest outage lasted ${longestS} s`,
      );
    },
  };
