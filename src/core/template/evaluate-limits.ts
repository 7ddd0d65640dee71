/** The limit on expressions and iterations in one rendering. For comparison, 100 pull requests × 20 fields are 2,000. */
export const templateStepsMax = 50_000;
/** The limit on one rendered text, in UTF-16 units. Standard Webhooks advises 20 KB, and Slack takes 40,000 characters. */
export const templateOutputMax = 262_144;
