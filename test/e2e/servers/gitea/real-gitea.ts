import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { chown, copyFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { reservePort } from "../../../../simulator/faces/reserved-port.ts";
import { until } from "../../until.ts";

const run = promisify(execFile);
const password = "only-for-this-test";
/** Gitea does not run as root. */
const nobody = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;

/** A real Gitea on loopback, with the organization acme. `GITEA_BIN` selects a binary other than conda-forge's. */
export class RealGitea {
  readonly url: string;
  /** "developer" owns acme. "signalman" has the scopes that the docs name, and "reader" is the same user with fewer. */
  readonly tokens = { developer: "", signalman: "", reader: "" };
  readonly #folder: string;
  #process: ChildProcess | null = null;

  private constructor(url: string, folder: string) {
    this.url = url;
    this.#folder = folder;
  }

  static async start(): Promise<RealGitea> {
    const program = process.env["GITEA_BIN"] ?? (await run(join(import.meta.dirname, "install.sh"))).stdout.trim();
    const url = `http://127.0.0.1:${(await reservePort()).port}`;
    const folder = await mkdtemp(join(tmpdir(), "signalman-gitea-"));
    // Another user may not be able to reach the cache.
    await copyFile(program, join(folder, "gitea"));
    await writeFile(join(folder, "app.ini"), settingsOf(url));
    if (nobody !== null) for (const it of [folder, join(folder, "app.ini")]) await chown(it, nobody.uid, nobody.gid);
    const gitea = new RealGitea(url, folder);
    try {
      await gitea.#install();
    } catch (error) {
      await gitea.stop();
      throw error;
    }
    return gitea;
  }

  async #install(): Promise<void> {
    await this.resume();
    for (const name of ["developer", "signalman"]) await this.addUser(name);
    this.tokens.developer = await this.#token("developer", ["all"]);
    this.tokens.signalman = await this.#token("signalman", ["write:repository", "write:issue", "read:user"]);
    this.tokens.reader = await this.#token("signalman", ["read:repository"]);
    await this.call("POST", "/orgs", { username: "acme" });
  }

  /** Returns the header with which the user logs in. */
  async addUser(name: string): Promise<string> {
    const user = `--username ${name} --email ${name}@example.com --password ${password} --must-change-password=false`;
    await run(...this.#command(`admin user create ${user}`));
    return `Basic ${btoa(`${name}:${password}`)}`;
  }

  /** Starts the server, also after `halt`. */
  async resume(): Promise<void> {
    const [program, words, options] = this.#command("web");
    this.#process = spawn(program, words, { ...options, stdio: ["ignore", "ignore", "inherit"] });
    await until("Gitea answers", async () => (await fetch(`${this.url}/api/healthz`)).ok);
  }

  /** Simulates an outage. The data is kept. */
  async halt(): Promise<void> {
    if (this.#process?.kill("SIGKILL") === true) await once(this.#process, "exit");
    this.#process = null;
  }

  async stop(): Promise<void> {
    await this.halt();
    await rm(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Creates the empty private repository acme/<name>. */
  async createRepository(name: string): Promise<void> {
    await this.call("POST", "/orgs/acme/repos", { name, default_branch: "main", private: true });
    // This hook only rejects pushes to refs/pull/, which no test tries. It takes a third of the time of each push.
    await rm(join(this.#folder, `data/gitea-repositories/acme/${name.toLowerCase()}.git/hooks/update`));
  }

  /** Sends a request to a path under /api/v1, as the developer. On failure, rejects with the status and Gitea's message. */
  async call<Answer>(
    method: string,
    path: string,
    body?: object,
    authorization = `token ${this.tokens.developer}`,
  ): Promise<Answer> {
    const headers = { authorization, "content-type": "application/json" };
    const response = await fetch(`${this.url}/api/v1${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return JSON.parse(text || "null") as Answer;
  }

  async #token(user: string, scopes: readonly string[]): Promise<string> {
    const basic = `Basic ${btoa(`${user}:${password}`)}`;
    return (await this.call<{ sha1: string }>("POST", `/users/${user}/tokens`, { name: scopes.join(), scopes }, basic)).sha1;
  }

  #command(words: string) {
    const cwd = this.#folder;
    // With GOGC, Go collects its garbage less often. Each push starts Gitea's program several times, for its hooks.
    const env = { PATH: process.env["PATH"], GOGC: "400", HOME: cwd, USER: nobody === null ? userInfo().username : "nobody" };
    return [
      join(cwd, "gitea"),
      ["--work-path", cwd, "--config", join(cwd, "app.ini"), ...words.split(" ")],
      { cwd, env, ...nobody },
    ] as const;
  }
}

/** Nothing in these settings reaches beyond loopback. */
function settingsOf(url: string): string {
  return `[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${new URL(url).port}
ROOT_URL = ${url}/
OFFLINE_MODE = true
DISABLE_SSH = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
; On a busy machine, a writer can hold the lock for longer than the default of 500 ms.
SQLITE_TIMEOUT = 60000
[security]
INSTALL_LOCK = true
[queue]
TYPE = channel
[indexer]
ISSUE_INDEXER_TYPE = db
[cron.update_checker]
ENABLED = false
[actions]
ENABLED = false
[mirror]
ENABLED = false
`;
}
