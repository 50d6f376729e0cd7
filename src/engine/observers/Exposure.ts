import type { ExposedMaster } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

/** Why a master could not be replaced, with the values that the explanation needs. */
export type Exposure = Omit<ExposedMaster, 'masters'> & { readonly master: NodeIndex };
