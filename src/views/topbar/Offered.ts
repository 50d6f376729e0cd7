/** The data that the top bar needs about the built-in scenarios. */
import type { CountedSetup } from '../../protocol/CountedSetup.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';

interface LocalizedText {
  readonly en: string;
  readonly zh: string;
}

export interface OfferedScenario {
  readonly name: string;
  readonly about?: LocalizedText;
  readonly setting?: LocalizedText;
  readonly choices: readonly {
    readonly label?: LocalizedText;
    readonly setup: CountedSetup | RunSetup;
    readonly inputs: readonly TimedInput[];
  }[];
}

export interface OfferedGroup {
  readonly scenarios: readonly OfferedScenario[];
}
