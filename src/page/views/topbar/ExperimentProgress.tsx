import { runCount } from '../../../model/formats/questions/Question.ts';
import { useManyRuns } from '../../store/manyRuns/manyRunsStore.ts';
import { usePlace } from '../../store/places.ts';

/** Shows the progress of an experiment that continues in the background. */
export function ExperimentProgress() {
  const percent = useManyRuns(({ experiment, isPlaying }) => {
    const runs = isPlaying && experiment !== null ? runCount(experiment.many.question) : 0;
    return runs === 0 ? null : Math.floor((100 * (experiment?.many.progress ?? 0)) / runs);
  });
  const isInBackground = usePlace() !== 'runs';
  return isInBackground && percent !== null && <small>{percent} %</small>;
}
