import type { BlockedGitRepo } from "../../../core/history/queries/blocks.ts";
import { ExternalLink, Since } from "./texts.tsx";

/** The GitRepos to which Fleet cannot apply commits. They are shown above the apps, which may all be healthy. */
export function BlockNotes({ blocks = [] }: { blocks: readonly BlockedGitRepo[] | undefined }) {
  return (
    <>
      {blocks.map((it) => (
        <BlockNote key={it.gitRepo} block={it} />
      ))}
    </>
  );
}

function BlockNote({ block: { gitRepo, apps, sinceMs, cause, advice, waiting, waitingCount } }: { block: BlockedGitRepo }) {
  return (
    <section class="block">
      <p>
        <strong>
          Fleet cannot apply commits for {gitRepo}
          {apps.length > 0 && ` because of ${apps.join(", ")}`}
        </strong>{" "}
        {sinceMs !== undefined && (
          <span class="soft">
            <Since ms={sinceMs} />
          </span>
        )}
      </p>
      <p>
        <bdi>{cause}</bdi>
      </p>
      {advice !== "" && <p>{advice}</p>}
      {waiting.map(({ number, commit, title, author, url }) => (
        <p key={commit}>
          Waiting: <ExternalLink url={url}>{number === undefined ? commit.slice(0, 7) : `#${number}`}</ExternalLink>{" "}
          <bdi>{title}</bdi> {author !== "" && <span class="soft">by {author}</span>}
        </p>
      ))}
      {waitingCount > waiting.length && <p>and {waitingCount - waiting.length} more</p>}
    </section>
  );
}
