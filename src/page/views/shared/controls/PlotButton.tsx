import { ChartLine } from 'lucide-react';
import { choosePlot } from '../../../../analysis/runs/experiments/factors/choosePlot.ts';
import { REPLICATION_DELAY } from '../../../../model/formats/settings/readExperimentSettings.ts';
import { nameFactor } from '../../../../text/sentences/manyRuns/describeFactors.ts';
import { plotOpenRun } from '../../../store/manyRuns/manyRuns.ts';
import { inputsOfBranch, useRun } from '../../../store/run.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useT } from '../language/useT.ts';

/** Plots the run's faults against a slider's setting. */
export function PlotButton({ setting }: { readonly setting: string }) {
  const t = useT();
  const metric = useRun(({ summary }) => {
    const suggested = summary && choosePlot(summary, inputsOfBranch());
    if (suggested?.setting === setting) return suggested.metric;
    return setting === REPLICATION_DELAY ? 'lostWrites' : 'longestOutageS';
  });
  return (
    <IconButton
      label={t(`runs.plotOffer_${metric}`, { factor: nameFactor(t, setting) })}
      icon={<ChartLine size={16} aria-hidden />}
      onClick={() => plotOpenRun({ metric, setting })}
    />
  );
}
