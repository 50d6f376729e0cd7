import { formatDuration } from '../../../../model/base/formatTime.ts';
import {
  majorityGauge,
  quorumGauge,
  type IsGone,
} from '../../../charts/failureDetection/sentinelWatch.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { PeerView, SentinelView } from '../../../../model/protocol/sentinel/SentinelView.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import styles from './SentinelQuestions.module.css';
import { VoteBar } from './VoteBar.tsx';
import { useRun } from '../../../store/session/context.ts';

interface SentinelQuestionsProps {
  readonly view: SentinelView;
  readonly isGone: IsGone;
}

/**
 * Shows the two things that Sentinels must agree on before a failover (whether the master is down,
 * and which Sentinel leads), with the replies that one Sentinel has received.
 */
export function SentinelQuestions({ view, isGone }: SentinelQuestionsProps) {
  const t = useT();
  const nowUs = useRun((run) => run.summary?.nowUs) ?? 0;
  const nameOf = useNameOf();
  const { node, quorum, known, votesNeeded } = view;
  const agreed = quorumGauge(view, isGone);
  const voted = majorityGauge(view, isGone);
  const own = { ...ownOpinion(t, view, nowUs), ...ownVote(t, view, nameOf) };
  const rows = [
    { node, ...own },
    ...view.peers.map((peer) => ({
      node: peer.node,
      ...peerAnswers(t, view, peer, isGone, nameOf),
    })),
  ].toSorted((a, b) => a.node - b.node);
  return (
    <table className={styles.questions}>
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">{t('stage.sentinel')}</span>
          </th>
          <th scope="col">
            {t('sentinels.isDown', { name: nameOf(view.master) })}
            <small>{t('sentinels.eachForItself')}</small>
          </th>
          <th scope="col">
            {t('sentinels.whoActs')}
            <small>{t('sentinels.oneVote')}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => (
          <tr key={at} data-own={row.node === node || undefined}>
            <th scope="row">{nameOf(row.node)}</th>
            <td data-mark={row.mark}>{row.opinion}</td>
            <td data-mark={row.voteMark}>{row.vote}</td>
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">
            <span className="visually-hidden">{t('sentinels.tab')}</span>
          </th>
          <td>
            <VoteBar gauge={agreed} colour="ink" />
            <b>{t('sentinels.haveQuorum', { have: view.agreed, quorum })}</b>
            <small>{t(view.isOdown ? 'sentinels.reached' : 'sentinels.notReached')}</small>
          </td>
          <td>
            <VoteBar gauge={voted} colour="vote" />
            <b>{t('stage.votes', { count: view.votes, need: votesNeeded })}</b>
            <small>{t('sentinels.ofKnown', { count: known })}</small>
          </td>
        </tr>
      </tfoot>
    </table>
  );
}

type Mark = 'fine' | 'sdown' | 'odown' | 'asked' | 'voted' | 'gone' | 'none';
interface Opinion {
  readonly mark: Mark;
  readonly opinion: string;
}
interface Vote {
  readonly voteMark: Mark;
  readonly vote: string;
}

function ownOpinion(t: T, view: SentinelView, nowUs: number): Opinion {
  const silentUs = view.silentSinceUs < 0 ? 0 : nowUs - view.silentSinceUs;
  const downUs = silentUs - view.downAfterMs * 1_000;
  const since = downUs > 0 ? ` ${formatDuration(downUs)}` : '';
  if (view.isOdown) return { mark: 'odown', opinion: `ODOWN${since}` };
  if (view.isSdown) return { mark: 'sdown', opinion: `SDOWN${since}` };
  // A short time without a reply is normal, because a PING or its reply is often in flight.
  if (silentUs < 200_000) return { mark: 'fine', opinion: t('sentinels.answers') };
  const past = formatDuration(silentUs);
  const all = formatDuration(view.downAfterMs * 1_000);
  return { mark: 'fine', opinion: t('sentinels.silent', { past, all }) };
}

function ownVote(t: T, view: SentinelView, nameOf: (node: number) => string): Vote {
  if (view.votedFor < 0 || view.voteEpoch !== view.epoch) return { voteMark: 'none', vote: '–' };
  const isOwn = view.votedFor === view.node;
  const vote = isOwn
    ? t('sentinels.forItself')
    : t('sentinels.forOther', { name: nameOf(view.votedFor) });
  return { voteMark: 'voted', vote };
}

function peerAnswers(
  t: T,
  view: SentinelView,
  peer: PeerView,
  isGone: IsGone,
  nameOf: (node: number) => string,
): Opinion & Vote {
  const isOut = peer.isDown || peer.node < 0 || isGone(peer.node);
  const opinion: Opinion = peer.agrees
    ? { mark: 'sdown', opinion: t('sentinels.agreesDown') }
    : isOut
      ? { mark: 'gone', opinion: t(peer.isDown ? 'sentinels.noAnswer' : 'stage.state_down') }
      : { mark: 'fine', opinion: t(view.isSdown ? 'sentinels.notYet' : 'sentinels.notAsked') };
  if (peer.votedFor >= 0)
    return {
      ...opinion,
      voteMark: 'voted',
      vote: t('sentinels.forOther', { name: nameOf(peer.votedFor) }),
    };
  if (isOut) return { ...opinion, voteMark: 'gone', vote: t('sentinels.cannotVote') };
  const isAsked = view.step === 'wait_start';
  return {
    ...opinion,
    voteMark: isAsked ? 'asked' : 'none',
    vote: isAsked ? t('sentinels.asked') : '–',
  };
}
