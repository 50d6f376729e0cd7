import { forecastOf } from '../../analysis/experiments/forecast.ts';
import type { ManyRuns } from '../../analysis/experiments/ManyRuns.ts';
import { useT } from '../../i18n/useT.ts';
import { stopPlaying, useManyRuns } from '../../store/runs/manyRuns.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './Answer.module.css';
import { describeForecast } from '../../sentences/runs/describeForecast.ts';

/** Shows how certain a preliminary answer is, and offers to stop once its verdict is decided. */
export function Uncertainty({ many }: { readonly many: ManyRuns }) {
  const t = useT();
  const isPlaying = useManyRuns((state) => state.isPlaying);
  const forecast = forecastOf(many);
  if (forecast === null) return null;
  const [summary, ...choices] = describeForecast(t, many.question, forecast);
  return (
    <div className={styles.uncertainty} data-testid="uncertainty">
      <b>{summary}</b>
      {choices.map((line, index) => (
        <p key={index}>{line}</p>
      ))}
      {forecast.isDecided && isPlaying && (
        <Button look="strong" onClick={stopPlaying} data-no-picture>
          {t('runs.stopDecided')}
        </Button>
      )}
    </div>
  );
}
