import { useState, type ReactNode } from 'react';
import { formatDuration } from '../../../../../model/base/formatTime.ts';
import { PeerBit } from '../../../../../model/protocol/Gossip.ts';
import { faultsOn } from '../../../../../model/protocol/network/Reachability.ts';
import type { RunSummary } from '../../../../../model/protocol/Summary.ts';
import type { LinkFault, WorldInput } from '../../../../../model/protocol/WorldInput.ts';
import { giveInput, giveTogether } from '../../../../store/actions.ts';
import { offers, useAllows } from '../../../../store/challenge/rules.ts';
import { isAllowedIn, linkFault } from '../../../../store/faultActions.ts';
import { isLessonOpen, useLesson } from '../../../../store/lesson/lesson.ts';
import { useNameOf } from '../../../../store/nodeNames.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Segmented } from '../../../../ui/Segmented.tsx';
import { useT, type T } from '../../../shared/language/useT.ts';
import styles from './Panel.module.css';
import { PanelHead } from './PanelHead.tsx';
import { useRun, useSession } from '../../../../store/session/context.ts';

const DIRECTIONS = ['both', 'there', 'back'] as const;
const ACTIONS = ['isolate', 'slow'] as const;

type Ends = readonly [from: number, to: number];

/** The selected link: the state of each direction, and the buttons that cut, slow and heal it. */
export function LinkPanel({ link: [a, b] }: { readonly link: Ends }): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const summary = useRun((run) => run.summary);
  const allows = useAllows();
  const isScripted = useLesson(isLessonOpen) && allows === undefined;
  if (summary === null) return null;
  const ways = [
    [a, b],
    [b, a],
  ] as const;
  const ids = new Set(
    ways.flatMap((way) => faultsOn(summary.reachability, ...way).map(({ id }) => id)),
  );
  return (
    <>
      <PanelHead title={t('stage.link', { from: nameOf(a), to: nameOf(b) })} />
      <ul data-testid="link-state">
        {ways
          .flatMap((way) => describeWay(summary, way, nameOf, t))
          .map((text, at) => (
            <li key={at}>{text}</li>
          ))}
      </ul>
      {!isScripted && <FaultButtons link={[a, b]} />}
      {!isScripted && ids.size > 0 && offers(allows, 'link.heal') && (
        <p>
          <Button
            look="strong"
            onClick={() =>
              void giveTogether(
                session,
                [...ids].map((fault) => ({ type: 'link.heal', fault })),
              )
            }
          >
            {nameHealing(summary, ids, t)}
          </Button>
        </p>
      )}
    </>
  );
}

/** A fault heals as a whole, so the button says when that includes other links. */
function nameHealing({ reachability }: RunSummary, ids: ReadonlySet<number>, t: T): string {
  const faults = reachability.faults.filter(({ id }) => ids.has(id));
  const isWide =
    faults.length > ids.size || faults.some(({ from, to }) => from.length + to.length > 2);
  if (!isWide) return t('mesh.heal', { count: ids.size });
  const isPartition = ids.size === 1 && faults[0]?.kind === 'cut';
  return isPartition ? t('mesh.healPartition') : t('mesh.healWide', { count: ids.size });
}

function describeWay(
  { gossip, reachability }: RunSummary,
  [from, to]: Ends,
  nameOf: (node: number) => string,
  t: T,
): readonly string[] {
  const bits = gossip?.peers[from]?.[to] ?? 0;
  const names = { from: nameOf(from), to: nameOf(to) };
  const knowledge =
    (bits & PeerBit.overdue) !== 0 ? 'waits' : (bits & PeerBit.known) !== 0 ? 'knows' : 'unknown';
  const describe = ({ kind, amount, plane }: LinkFault): string =>
    kind === 'cut'
      ? t(`mesh.way_cut_${plane ?? 'all'}`, names)
      : t(`mesh.way_${kind}`, { ...names, time: formatDuration(amount), percent: amount / 10 });
  // A server outside a cluster has no table of nodes, and that of a stopped process is not in use.
  const hasTable = gossip?.peers[from]?.some((one) => one !== 0) === true;
  return [
    ...(hasTable ? [t(`mesh.way_${knowledge}`, names)] : []),
    ...faultsOn(reachability, from, to).map(describe),
  ];
}

function isFullCut({ kind, plane }: LinkFault): boolean {
  return kind === 'cut' && plane === undefined;
}

/** A double click injects one fault. */
function FaultButtons({ link: [a, b] }: { readonly link: Ends }): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const allows = useAllows();
  const [direction, setDirection] = useState<(typeof DIRECTIONS)[number]>('both');
  const actions = ACTIONS.filter((action) => isAllowedIn(action, { allows }));
  const endsOf = (chosen: typeof direction): Ends => (chosen === 'back' ? [b, a] : [a, b]);
  const inputOf = (action: (typeof ACTIONS)[number]): WorldInput => {
    const [from, to] = endsOf(direction);
    return {
      ...linkFault(action, [from], [to]),
      ...(direction !== 'both' && { ways: 'one' }),
    };
  };
  const isCut = useRun(({ summary }) =>
    (direction === 'both' ? [endsOf('there'), endsOf('back')] : [endsOf(direction)]).every(
      (way) => summary && faultsOn(summary.reachability, ...way).some(isFullCut),
    ),
  );
  if (actions.length === 0) return null;
  return (
    <>
      <h3>{t('mesh.breakIt')}</h3>
      <div className={styles.buttons}>
        <Segmented
          label={t('mesh.direction')}
          options={DIRECTIONS}
          value={direction}
          nameOf={(one) =>
            one === 'both' ? t('mesh.bothWays') : endsOf(one).map(nameOf).join(' → ')
          }
          onChange={setDirection}
        />
      </div>
      <div className={styles.buttons}>
        {actions.map((action) => (
          <Button
            key={action}
            whyNot={action === 'isolate' && isCut ? t('mesh.alreadyCut') : null}
            onClick={({ detail }) => detail <= 1 && void giveInput(session, inputOf(action))}
          >
            {t(`fault.link_${action}`)}
          </Button>
        ))}
      </div>
    </>
  );
}
