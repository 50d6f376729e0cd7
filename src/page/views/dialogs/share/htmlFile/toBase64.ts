import { toBinaryText } from '../../../../files/binaryText.ts';

export async function toBase64(blob: Blob): Promise<string> {
  return btoa(toBinaryText(new Uint8Array(await blob.arrayBuffer())));
}
