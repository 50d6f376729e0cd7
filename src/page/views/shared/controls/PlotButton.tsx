import { ChartLine } from 'lucide-react';
import { choosePlot } from '../../../../analysis/runs/experiments/factors/choosePlot.ts';
import { REPLICATION_DELAY } from '../../../../model/formats/settings/readExperimentSettings.ts';
import { nameFactor } from '../../../../text/sentences/manyRuns/describeFactors.ts';
import { plotOpenRun } from '../../../store/manyRuns/manyRuns.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useT } from '../language/useT.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

/** Plots the run's faults against a slider's setting. */
export function PlotButton({ setting }: { readonly setting: string }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const metric = useRun(({ summary }) => {
    const suggested = summary && choosePlot(summary, session.inputs);
    if (suggested?.setting === setting) return suggested.metric;
    return setting === REPLICATION_DELAY ? 'lostWrites' : 'longestOutageS';
  });
  return (
    <IconButton
      label={t(`runs.plotOffer_${metric}`, { factor: nameFactor(t, setting) })}
      icon={<ChartLine size={16} aria-hidden />}
      onClick={() => plotOpenRun(workspace, { metric, setting })}
    />
  );
}
