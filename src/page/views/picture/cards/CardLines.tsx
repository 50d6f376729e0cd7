import { lazyComponent } from '../../../ui/lazy.tsx';
import type { Card, CardLine } from './CardsModel.ts';
import { KeyBars } from './marks/KeyBars.tsx';
import styles from './NodeCard.module.css';
import type { Phrase } from './Phrase.ts';
import { useFit } from './useFit.ts';

const KeyRows = lazyComponent(() => import('./KeyRows.tsx').then((part) => part.KeyRows));
const Gauge = lazyComponent(() => import('./Load.tsx').then((part) => part.Gauge));

const GAP = 0.7;

interface CardLinesProps {
  readonly card: Card;
  readonly lines: readonly CardLine[];
  readonly width: number;
}

export function CardLines({ card, lines, width }: CardLinesProps) {
  const lineOf = (line: CardLine, at: number) => {
    switch (line.kind) {
      case 'bars':
        return <KeyBars key="bars" line={line} width={width} />;
      case 'keys':
        return <KeyRows key="keys" {...line} width={width} isRunning={card.look !== 'stopped'} />;
      case 'cpu':
      case 'memory':
        return <Gauge key={line.kind} line={line} width={width} />;
      case 'lag': {
        const phrases = line.detail === null ? [line.phrase] : [line.phrase, line.detail];
        return (
          <p key="lag" className={styles.line} data-testid="replication-lag">
            <Phrases phrases={phrases} width={width} />
          </p>
        );
      }
      case 'text':
      case 'lost':
      case 'atRisk':
      case 'opinion':
        return (
          <p key={at} className={styles.line} data-kind={line.kind}>
            <Phrases phrases={[line.phrase]} width={width} />
          </p>
        );
    }
  };
  // Keys and gauges have colours of their own, so a solid card gives them a plain background.
  const hasPanel = lines.some(({ kind }) => kind === 'keys' || kind === 'cpu' || kind === 'memory');
  return (
    <div className={styles.lines} data-panel={hasPanel || undefined}>
      {lines.map(lineOf)}
    </div>
  );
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
