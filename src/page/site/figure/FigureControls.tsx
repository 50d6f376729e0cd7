import { Pause, Play, RotateCw, StepForward } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { WORDS, type SiteLanguage } from '../words.ts';
import type { FigureRun, FigureState } from './FigureRun.ts';
import { FigureSettingControl } from './FigureSettingControl.tsx';
import { playgroundUrl } from './figureText.ts';

/** The figure's title, and the language and the address of its page. */
export interface FigurePlace {
  readonly title: string;
  readonly language: SiteLanguage;
  /** The address of the playground. */
  readonly root: string;
}

interface ControlsProps {
  readonly figure: Figure;
  readonly state: FigureState;
  readonly place: FigurePlace;
  /** Null until the simulation has loaded. */
  readonly run: FigureRun | null;
  readonly isStepwise?: boolean;
}

const ICONS = { play: Play, pause: Pause, nextStep: StepForward, replay: RotateCw };

export function FigureControls(props: ControlsProps): ReactNode {
  const { figure, state, place, run, isStepwise = false } = props;
  const { status, value, link } = state;
  const { title, language, root } = place;
  const next = isStepwise ? 'nextStep' : status === 'playing' ? 'pause' : 'play';
  const verb = status === 'over' ? 'replay' : next;
  const Icon = ICONS[verb];
  const urlOf = (payload: string): string => playgroundUrl(root, payload, language, { title });
  const openNow = (event: MouseEvent<HTMLAnchorElement>): void => {
    const isElsewhere = event.ctrlKey || event.metaKey || event.shiftKey || window !== top;
    if (!run || state.lesson?.phase !== 'moving' || isElsewhere) return;
    event.preventDefault();
    void run.ask('run.link', null).then((payload) => location.assign(urlOf(payload)));
  };
  return (
    <div className="controls">
      {figure.setting && (
        <FigureSettingControl
          {...{ value, language }}
          name={figure.name}
          setting={figure.setting}
          choose={run && ((to) => void run.choose(to))}
        />
      )}
      <button
        type="button"
        className="action"
        aria-label={WORDS[verb][language]}
        disabled={!run}
        onClick={() => run?.press()}
      >
        <Icon size={16} aria-hidden />
      </button>
      <Steps {...props} />
      <a href={urlOf(link)} onClick={openNow}>
        {WORDS.open[language]}
      </a>
    </div>
  );
}

/** The progress bar. A step counts as the current one as soon as the picture moves towards it. */
function Steps({ figure, state, place: { language }, run }: ControlsProps): ReactNode {
  const { lesson, value } = state;
  const { firstStep } = figure;
  const labels = figure.labelsByValue?.[value] ?? figure.labels;
  const current = (lesson?.at ?? firstStep) - firstStep + Number(lesson?.phase === 'moving');
  return (
    <ol className="steps">
      {labels.map((label, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- a step has no other identity
        <li key={at}>
          <button
            type="button"
            aria-label={label ? undefined : `${WORDS.step[language]} ${at + 1}`}
            aria-current={at === current ? 'step' : undefined}
            data-reached={at <= current || undefined}
            disabled={!run}
            onClick={() => void run?.show(firstStep + at)}
          >
            {label?.[language]}
          </button>
        </li>
      ))}
    </ol>
  );
}
