import { DEFAULT_SETUP } from '../../../formats/setup/defaultSetup.ts';
import { expandSetup } from '../../../formats/setup/expandSetup.ts';
import { SENTINEL_SETUP, STANDALONE_SETUP } from '../../../formats/setup/sentinelSetup.ts';
import type { Mode } from '../../../protocol/deployment.ts';
import { sketchOfRun } from '../scenarios/sketchOf.ts';
import { SketchThumbnail } from '../scenarios/SketchThumbnail.tsx';

const SETUPS = { replication: STANDALONE_SETUP, sentinel: SENTINEL_SETUP, cluster: DEFAULT_SETUP };

/** A mode's default deployment, in which the first master has failed. */
export function ModePicture({ mode }: { readonly mode: Mode }) {
  const sketch = sketchOfRun({
    nodes: expandSetup(SETUPS[mode]).processes,
    inputs: [{ atUs: 0, input: { type: 'node.kill', node: 0 } }],
  });
  return <SketchThumbnail sketch={sketch} />;
}
