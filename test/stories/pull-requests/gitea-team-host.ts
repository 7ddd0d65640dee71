import { runGit } from "../../../simulator/world/git-process.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { until } from "../../e2e/until.ts";
import { GiteaRepository } from "../../e2e/servers/gitea/gitea-repository.ts";
import type { RealGitea } from "../../e2e/servers/gitea/real-gitea.ts";
import type { Status, TeamHost } from "./team-host.ts";

/** Creates acme/<name> on the real Gitea. */
export async function giteaTeamHost(gitea: RealGitea, name: string, files: Files): Promise<TeamHost> {
  const repository = await GiteaRepository.create(gitea, name, files);
  await repository.call("PATCH", "", { has_pull_requests: true, allow_fast_forward_only_merge: true });
  const { git, url } = repository;
  const fetchBranches = async () => {
    const remote = url.replace("//", `//developer:${gitea.tokens.developer}@`);
    await runGit(git.directory, ["fetch", "--quiet", remote, "+refs/heads/*:refs/heads/*"]);
    await git.takePushes();
  };
  return {
    name: "gitea",
    git,
    url,
    fullName: `acme/${name}`,
    apiUrl: gitea.url,
    token: gitea.tokens.signalman,
    push: () => repository.push(),
    async open({ from, into, title, body }) {
      await repository.push();
      return (await repository.call<{ number: number }>("POST", "/pulls", { head: from, base: into, title, body })).number;
    },
    async merge(number, method) {
      const body = { Do: method === "fast-forward" ? "fast-forward-only" : method };
      // Gitea rejects the merge while it checks for conflicts.
      await until(
        `Gitea merges #${number}`,
        async () => (await repository.call("POST", `/pulls/${number}/merge`, body)) === null,
      );
      await fetchBranches();
    },
    async revert({ commits }, branch) {
      const browser = await Browser.signIn(gitea.url);
      for (const sha of commits.toReversed()) {
        const before = git.head(branch);
        const answer = await pressRevert(browser, { name, sha, branch, isNew: before === null });
        await fetchBranches();
        if (git.head(branch) === before) throw new Error(`Gitea did not revert ${sha}: ${answer.slice(0, 500)}`);
      }
      const [title = "", body = ""] = git.lookup(git.head(branch) ?? "")?.message.split("\n\n") ?? [];
      return commits.length === 1 ? { title, body } : { title: branch, body: "" };
    },
    comments: (number) => repository.comments(number),
    async statuses(sha) {
      type Row = { context: string; status: string; description: string };
      const { statuses } = await repository.call<{ statuses: readonly Row[] | null }>("GET", `/commits/${sha}/status`);
      const stateOf = (it: string): Status["state"] => (it === "success" || it === "pending" ? it : "failure");
      return new Map((statuses ?? []).map((it) => [it.context, { state: stateOf(it.status), description: it.description }]));
    },
    close: () => git.close(),
  };
}

/** Uses Operations > Revert on a commit's page, with the message that the form proposes. The API has no such request. */
async function pressRevert(
  browser: Browser,
  { name, sha, branch, isNew }: { name: string; sha: string; branch: string; isNew: boolean },
): Promise<string> {
  const base = isNew ? "main" : branch;
  const path = `/acme/${name}/_cherrypick/${sha}/${base}`;
  const page = await browser.request(`${path}?ref=${base}&refType=branch&cherry-pick-type=revert`);
  return await browser.request(path, {
    _csrf: fieldOf(page, "_csrf"),
    last_commit: fieldOf(page, "last_commit"),
    revert: "true",
    commit_summary: fieldOf(page, "commit_summary"),
    commit_message: unescaped(/<textarea name="commit_message"[^>]*>([^<]*)/.exec(page)?.[1] ?? ""),
    commit_choice: isNew ? "commit-to-new-branch" : "direct",
    new_branch_name: isNew ? branch : "",
  });
}

/** The developer's session on the test's Gitea. */
class Browser {
  readonly #url: string;
  readonly #cookies = new Map<string, string>();

  private constructor(url: string) {
    this.#url = url;
  }

  static async signIn(url: string): Promise<Browser> {
    const browser = new Browser(url);
    const token = fieldOf(await browser.request("/user/login"), "_csrf");
    await browser.request("/user/login", { _csrf: token, user_name: "developer", password: "only-for-this-test" });
    return browser;
  }

  async request(path: string, form?: Readonly<Record<string, string>>): Promise<string> {
    const headers = { cookie: [...this.#cookies.values()].join("; ") };
    const sent = form && { method: "POST", body: new URLSearchParams(form) };
    const response = await fetch(this.#url + path, { redirect: "manual", headers, ...sent });
    for (const line of response.headers.getSetCookie()) this.#cookies.set(line.split("=")[0] ?? "", line.split(";")[0] ?? "");
    return await response.text();
  }
}

function fieldOf(page: string, name: string): string {
  return unescaped(new RegExp(`name="${name}"[^>]*value="([^"]*)"`).exec(page)?.[1] ?? "");
}

function unescaped(html: string): string {
  return html.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));
}
