import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Card, CardLine } from './CardsModel.ts';
import type { CardsSampler } from './CardsSampler.ts';
import styles from './NodeCard.module.css';
import type { Phrase } from './Phrase.ts';
import { useFit } from './useFit.ts';
import { WriteCells } from './WriteCells.tsx';

const LagPlot = lazyComponent(() => import('./LagPlot.tsx').then((part) => part.LagPlot));
const KeyRows = lazyComponent(() => import('./KeyRows.tsx').then((part) => part.KeyRows));
const Gauge = lazyComponent(() => import('./Load.tsx').then((part) => part.Gauge));

const GAP = 0.7;
const PLOT_WIDTH = { least: 4, most: 10 };
/** The room that a lag's text keeps, so that the plot beside it does not change with the figures. */
const LAG_TEXT_WIDTH = 15.5;

interface CardLinesProps {
  readonly card: Card;
  readonly lines: readonly CardLine[];
  readonly width: number;
  readonly sampler: CardsSampler;
  readonly isInteractive: boolean;
  readonly isSelected: boolean;
}

export function CardLines({ lines, ...common }: CardLinesProps) {
  const { card, width, isInteractive } = common;
  const lineOf = (line: CardLine, at: number) => {
    switch (line.kind) {
      case 'writes':
        return <WriteCells key={line.row.kind} {...common} row={line.row} alike={line.alike} />;
      case 'keys':
        return <KeyRows key="keys" {...line} width={width} isRunning={card.look !== 'stopped'} />;
      case 'cpu':
      case 'memory':
        return <Gauge key={line.kind} line={line} width={width} />;
      case 'lag': {
        const plotWidth = Math.min(PLOT_WIDTH.most, width - LAG_TEXT_WIDTH - GAP);
        const hasPlot = isInteractive && plotWidth >= PLOT_WIDTH.least;
        const phrases = line.detail === null ? [line.phrase] : [line.phrase, line.detail];
        return (
          <p key="lag" className={styles.line} data-testid="replication-lag">
            <Phrases phrases={phrases} width={hasPlot ? width - plotWidth - GAP : width} />
            {hasPlot && <LagPlot node={card.node} width={plotWidth} />}
          </p>
        );
      }
      case 'text':
      case 'opinion':
        return (
          <p key={at} className={styles.line} data-kind={line.kind}>
            <Phrases phrases={[line.phrase]} width={width} />
          </p>
        );
    }
  };
  return <div className={styles.lines}>{lines.map(lineOf)}</div>;
}

function Phrases({
  phrases,
  width,
}: {
  readonly phrases: readonly Phrase[];
  readonly width: number;
}) {
  const texts = useFit().all(phrases, width, GAP);
  return phrases.map(
    (phrase, at) =>
      texts[at] !== '' && (
        <span key={at} data-tone={phrase.tone}>
          {texts[at]}{' '}
        </span>
      ),
  );
}
