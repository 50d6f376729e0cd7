/**
 * Renames the original fields in a lesson's JSON text. It does not use the reader's own table, so
 * that tests can compare the two.
 */
export function withStandardNames(json: string): string {
  return json
    .replaceAll('"says":', '"text":')
    .replaceAll('"bet":', '"prediction":')
    .replaceAll('"asks":', '"question":')
    .replaceAll('"acts":', '"actions":')
    .replaceAll('"does":', '"commands":')
    .replaceAll('"strangers":', '"unjoined":');
}
