import { useCallback, useEffect, useMemo, useState, type ReactNode } from 'react';
import { PART_GROUPS } from '../../../../../content/lessons/figures/figureParts.ts';
import type { FigurePeriod } from '../../../../../content/lessons/figures/periodStops.ts';
import { listRunControls } from '../../../../../content/lessons/figures/runControls.ts';
import type { Ask } from '../../../../../content/lessons/LessonHost.ts';
import { formatClock } from '../../../../../model/base/formatTime.ts';
import type { Moment } from '../../../../../model/protocol/moments/Moment.ts';
import type { PairedRun } from '../../../../../model/protocol/RunPair.ts';
import { momentLabel } from '../../../../../text/sentences/moments/momentLabel.ts';
import { readOpenRun } from '../../../../store/readOpenRun.ts';
import { useSession } from '../../../../store/session/context.ts';
import type { RunSession } from '../../../../store/session/session.ts';
import { useLocalized } from '../../../shared/labels/useLocalized.ts';
import { useT } from '../../../shared/language/useT.ts';
import { latestSummary } from '../../../shared/runData/latestSummary.ts';
import { PartsField, SelectField, TitleField, type PartToggle } from './FigureFields.tsx';
import { FigureForm } from './FigureForm.tsx';
import { FIGURE_WORDS } from './figureWords.ts';
import {
  figureOfDraft,
  firstDraft,
  listPictures,
  suggestedTitle,
  type FigureSource,
  type RunFigureDraft,
} from './runFigureDraft.ts';

const CLOCK_STEP_US = 100_000;

/** Makes a figure of the open run, which must be paused. */
export function RunFigure({ masked }: { readonly masked: PairedRun | null }): ReactNode {
  const session = useSession();
  const localized = useLocalized();
  const [source, setSource] = useState<FigureSource | null>();
  useEffect(() => void readSource(session, masked).then(setSource), [session, masked]);
  if (source) return <DraftForm source={source} />;
  return <p>{localized(source === null ? FIGURE_WORDS.live : FIGURE_WORDS.working)}</p>;
}

async function readSource(
  session: RunSession,
  masked: PairedRun | null,
): Promise<FigureSource | null> {
  const open = await readOpenRun(session);
  const moments = await session.ask('run.moments', null);
  const { summary, isLive } = session.state;
  if (open === null || !moments.ok || summary === null || isLive) return null;
  return {
    run: { ...open.run, ...masked, atUs: open.run.atUs },
    nowUs: open.atUs,
    moments: moments.value,
    summary: latestSummary(session, summary),
  };
}

function DraftForm({ source }: { readonly source: FigureSource }): ReactNode {
  const session = useSession();
  const localized = useLocalized();
  const [draft, setDraft] = useState(() => firstDraft(source));
  const controls = useMemo(() => listRunControls(source.run), [source]);
  const make = useCallback(() => {
    const ask: Ask = (name, payload) => session.ask(name, payload);
    return figureOfDraft(ask, source, draft);
  }, [session, source, draft]);
  const change = (part: Partial<RunFigureDraft>): void => setDraft({ ...draft, ...part });
  const hasPeriod = draft.picture !== 'slotCalculator';
  return (
    <FigureForm make={make}>
      <TitleField
        suggested={suggestedTitle(source, draft)}
        onChange={(title) => change({ title })}
      />
      <SelectField
        label={FIGURE_WORDS.picture}
        options={listPictures(source)}
        value={draft.picture}
        nameOf={(picture) => localized(FIGURE_WORDS[picture])}
        onChange={(picture) => change({ picture })}
      />
      {draft.picture === 'overview' && <PartsField parts={listToggles(source, draft, change)} />}
      {hasPeriod && (
        <>
          <PeriodFields
            moments={source.moments}
            period={draft.period}
            onChange={(period) => change({ period })}
          />
          <SelectField
            label={FIGURE_WORDS.control}
            options={[null, ...controls]}
            value={draft.control}
            nameOf={(control) => localized(control?.label ?? FIGURE_WORDS.noControl)}
            onChange={(control) => change({ control })}
          />
        </>
      )}
    </FigureForm>
  );
}

function listToggles(
  { summary }: FigureSource,
  { parts, hasOtherShards }: RunFigureDraft,
  change: (part: Partial<RunFigureDraft>) => void,
): readonly PartToggle[] {
  const groups = PART_GROUPS.map((group) => ({
    label: FIGURE_WORDS[group === 'slots' && summary.slots === undefined ? 'discovery' : group],
    isShown: parts[group] === true,
    toggle: () => change({ parts: { ...parts, [group]: parts[group] !== true } }),
  }));
  const shards = {
    label: FIGURE_WORDS.otherShards,
    isShown: hasOtherShards,
    toggle: () => change({ hasOtherShards: !hasOtherShards }),
  };
  return summary.shards.length > 1 ? [...groups, shards] : groups;
}

interface PeriodFieldsProps {
  readonly moments: readonly Moment[];
  readonly period: FigurePeriod;
  readonly onChange: (period: FigurePeriod) => void;
}

function PeriodFields({
  moments,
  period: { first, last },
  onChange,
}: PeriodFieldsProps): ReactNode {
  const t = useT();
  const localized = useLocalized();
  const nameOf = (moment: Moment | null): string =>
    moment === null
      ? localized(FIGURE_WORDS.runEnd)
      : `${formatClock(moment.atUs, CLOCK_STEP_US)} ${momentLabel(moment, t)}`;
  const endsFrom = (moment: Moment): readonly Moment[] =>
    moments.slice(Math.max(1, moments.indexOf(moment)));
  return (
    <>
      <SelectField
        label={FIGURE_WORDS.from}
        options={moments}
        value={first}
        nameOf={nameOf}
        onChange={(one) =>
          onChange({ first: one, last: endsFrom(one).find((end) => end === last) ?? null })
        }
      />
      <SelectField
        label={FIGURE_WORDS.to}
        options={[...endsFrom(first), null]}
        value={last}
        nameOf={nameOf}
        onChange={(one) => onChange({ first, last: one })}
      />
    </>
  );
}
