/** Expressions and iterations of one rendering: 100 pull requests × 20 fields are 2,000. */
export const templateStepsMax = 50_000;
/** One rendered text in UTF-16 units; Standard Webhooks advises 20 KB, Slack takes 40,000 characters. */
export const templateOutputMax = 262_144;
