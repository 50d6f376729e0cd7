const RULE = /^\s*(?:[-*]|\d+\.)\s+\*\*([A-Z]+\d+[a-z]?)\*\*/gm;
/** Matches a title that begins with one or more `[id]`. Skipped and todo tests do not count. */
const TITLE = /(?<!\.(?:skip|todo)\(\s*)(['"`])((?:\[[A-Z]+\d+[a-z]?\]\s*)+)/g;

/** The rule IDs in a SPEC.md, in order. A rule is a list item that starts with a bold ID. */
export function ruleIdsIn(specification: string): string[] {
  return [...specification.matchAll(RULE)].map((match) => match[1] ?? '');
}

/** The rule IDs at the start of the test titles in this text. */
export function testedIdsIn(testText: string): string[] {
  return [...testText.matchAll(TITLE)].flatMap(
    (match) => (match[2] ?? '').match(/[A-Z]+\w+/g) ?? [],
  );
}
