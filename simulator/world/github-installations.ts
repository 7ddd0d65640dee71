import { hash, createPublicKey, generateKeyPairSync, verify } from "node:crypto";
import type { GitHubAccount } from "./github-account.ts";
import { GitHubError, notFound } from "./github-error.ts";
import type { GitHubRepository, Writer } from "./github-repository.ts";

/** Permission → "read" or "write", named as in the App's settings (`statuses`, `pull_requests`, …). */
export type Permissions = Readonly<Record<string, "read" | "write">>;

export interface GitHubApp {
  readonly id: number;
  readonly slug: string;
  readonly name: string;
  readonly owner: GitHubAccount;
  /** `<slug>[bot]`, the author of the App's comments and statuses. */
  readonly bot: GitHubAccount;
  readonly permissions: Permissions;
  readonly createdMs: number;
}

export interface Installation {
  readonly id: number;
  readonly account: GitHubAccount;
  /** Ids of repositories of the account; null: all of them. */
  readonly repositoryIds: ReadonlySet<number> | null;
  readonly permissions: Permissions;
  readonly createdMs: number;
  readonly suspendedMs: number | null;
}

export interface InstallationToken {
  readonly token: string;
  readonly installationId: number;
  readonly expiresMs: number;
  /** A subset of the installation's repositories, if the request specified one. */
  readonly repositoryIds: ReadonlySet<number> | null;
  readonly permissions: Permissions;
}

/** The sender of a request, by its Authorization header. `checkAccess` checks its permissions. */
export type Principal =
  | { readonly kind: "anonymous" }
  | { readonly kind: "app" }
  | { readonly kind: "installation"; readonly token: InstallationToken }
  | { readonly kind: "user"; readonly account: GitHubAccount };

/** GitHub's installation tokens live for one hour. */
export const installationTokenMs = 3_600_000;

/** The permissions that Signalman uses: those in `app.yml`, and the optional `checks`. */
const defaultPermissions: Permissions = {
  metadata: "read",
  contents: "read",
  statuses: "write",
  pull_requests: "write",
  checks: "write",
  deployments: "write",
};

/** The App, its installations, and the issued tokens. */
export class GitHubInstallations {
  readonly app: GitHubApp;
  readonly #now: () => number;
  readonly #nextId: () => number;
  readonly #installations = new Map<number, Installation>();
  readonly #tokens = new Map<string, InstallationToken>();
  readonly #userTokens = new Map<string, GitHubAccount>();
  #privateKey: string | null = null;

  constructor(app: Omit<GitHubApp, "permissions" | "createdMs">, now: () => number, nextId: () => number) {
    this.app = { ...app, permissions: defaultPermissions, createdMs: now() };
    this.#now = now;
    this.#nextId = nextId;
  }

  /** The App's private key (PEM), generated on first use. Until then, only the App id in a JWT is checked. */
  get privateKey(): string {
    this.#privateKey ??= generateKeyPairSync("rsa", {
      modulusLength: 2048,
      publicKeyEncoding: { type: "spki", format: "pem" },
      privateKeyEncoding: { type: "pkcs1", format: "pem" },
    }).privateKey;
    return this.#privateKey;
  }

  /** Installs the App on all repositories of an account, or on the given ones. An existing installation is extended. */
  install(account: GitHubAccount, options: { repositoryIds?: Iterable<number>; permissions?: Permissions } = {}): Installation {
    const before = this.ofAccount(account.login);
    const repositoryIds =
      options.repositoryIds === undefined ? null : new Set([...(before?.repositoryIds ?? []), ...options.repositoryIds]);
    const { id, createdMs } = before ?? { id: this.#nextId(), createdMs: this.#now() };
    const permissions = options.permissions ?? before?.permissions ?? defaultPermissions;
    const installation = { id, account, repositoryIds, permissions, createdMs, suspendedMs: null };
    this.#installations.set(id, installation);
    return installation;
  }

  /** Uninstalls the App from an account or from one repository. Removing the whole installation invalidates its tokens. */
  uninstall(account: GitHubAccount, repository?: GitHubRepository, all: readonly GitHubRepository[] = []): void {
    const installation = this.ofAccount(account.login);
    if (installation === null) return;
    if (repository === undefined) {
      this.#installations.delete(installation.id);
      return;
    }
    const own = all.filter(({ owner }) => owner.id === account.id).map(({ id }) => id);
    const repositoryIds = new Set(installation.repositoryIds ?? own);
    repositoryIds.delete(repository.id);
    this.#installations.set(installation.id, { ...installation, repositoryIds });
  }

  suspend(account: GitHubAccount, suspended = true): void {
    const installation = this.ofAccount(account.login);
    if (installation === null) throw new Error(`The App is not installed on ${account.login}. Remedy: install it first.`);
    this.#installations.set(installation.id, { ...installation, suspendedMs: suspended ? this.#now() : null });
  }

  list(): readonly Installation[] {
    return [...this.#installations.values()];
  }
  get(id: number): Installation | null {
    return this.#installations.get(id) ?? null;
  }
  ofAccount(login: string): Installation | null {
    return this.list().find(({ account }) => account.login.toLowerCase() === login.toLowerCase()) ?? null;
  }
  ofRepository(repository: GitHubRepository): Installation | null {
    const installation = this.ofAccount(repository.owner.login);
    return installation !== null && includes(installation.repositoryIds, repository) ? installation : null;
  }

  /** A personal access token of an account; it may write everywhere. */
  addUserToken(token: string, account: GitHubAccount): void {
    this.#userTokens.set(token, account);
  }

  /** Throws 404 for an unknown installation, 403 if it is suspended, and 422 if a requested permission was not granted. */
  createToken(
    installationId: number,
    narrower: { repositoryIds?: readonly number[] | undefined; permissions?: Permissions | undefined } = {},
  ): InstallationToken {
    const installation = this.get(installationId);
    if (installation === null) throw notFound();
    if (installation.suspendedMs !== null) throw new GitHubError(403, "This installation has been suspended");
    const granted = installation.permissions;
    for (const [name, level] of Object.entries(narrower.permissions ?? {})) {
      if (granted[name] === level || granted[name] === "write") continue;
      throw new GitHubError(422, "The permissions requested are not granted to this installation.");
    }
    const id = this.#nextId();
    const token: InstallationToken = {
      token: tokenText(this.app.id, { installationId, id }),
      installationId,
      expiresMs: this.#now() + installationTokenMs,
      repositoryIds: narrower.repositoryIds === undefined ? installation.repositoryIds : new Set(narrower.repositoryIds),
      permissions: narrower.permissions ?? granted,
    };
    this.#tokens.set(token.token, token);
    return token;
  }

  /** Expires all issued tokens now. */
  expireTokens(): void {
    for (const [key, token] of this.#tokens) this.#tokens.set(key, { ...token, expiresMs: this.#now() });
  }

  /** Finds the caller that an Authorization header names. Throws 401 for a token or JWT that GitHub would reject. */
  authenticate(authorization: string | undefined): Principal {
    if (authorization === undefined || authorization === "") return { kind: "anonymous" };
    const credential = authorization.replace(/^(bearer|token) /i, "");
    if (!credential.startsWith("ghs_") && credential.split(".").length === 3) return this.#authenticateApp(credential);
    const account = this.#userTokens.get(credential);
    if (account !== undefined) return { kind: "user", account };
    const token = this.#tokens.get(credential);
    const alive = token !== undefined && token.expiresMs > this.#now() && this.get(token.installationId)?.suspendedMs === null;
    if (!alive) throw new GitHubError(401, "Bad credentials");
    return { kind: "installation", token };
  }

  /**
   * Throws GitHub's error if access is denied: 404 if the caller may not see the repository, 403 if the caller does not have the
   * permission, and 401 if the caller has no token.
   */
  checkAccess(principal: Principal, repository: GitHubRepository, needed: { permission: string; level: "read" | "write" }): void {
    if (principal.kind === "user") return;
    const publicRead = !repository.private && needed.level === "read";
    if (principal.kind === "anonymous" || principal.kind === "app") {
      if (publicRead) return;
      throw repository.private ? notFound() : new GitHubError(401, "Requires authentication");
    }
    const { token } = principal;
    const installation = this.get(token.installationId);
    const included =
      installation?.account.id === repository.owner.id &&
      includes(installation.repositoryIds, repository) &&
      includes(token.repositoryIds, repository);
    if (!included && repository.private) throw notFound();
    const level = token.permissions[needed.permission];
    const allowed = included && (level === "write" || level === needed.level);
    if (!allowed && !publicRead) throw new GitHubError(403, "Resource not accessible by integration");
  }

  /** The author of a principal's writes. Throws 401 unless the principal is a user or an installation. */
  writer(principal: Principal): Writer {
    if (principal.kind === "user") return { account: principal.account, appId: null };
    if (principal.kind === "installation") return { account: this.app.bot, appId: this.app.id };
    throw new GitHubError(401, "Requires authentication");
  }

  /** Times in the JWT are not checked: a simulated clock may be far from the client's. */
  #authenticateApp(jwt: string): Principal {
    const [header = "", payload = "", signature = ""] = jwt.split(".");
    const signed = Buffer.from(`${header}.${payload}`);
    const valid =
      this.#privateKey === null ||
      verify("RSA-SHA256", signed, createPublicKey(this.#privateKey), Buffer.from(signature, "base64url"));
    if (!valid || issuer(payload) !== String(this.app.id)) throw new GitHubError(401, "A JSON web token could not be decoded");
    return { kind: "app" };
  }
}

/** GitHub's format is ghs_APPID_JWT. Clients must not read the JWT, so its claims are made up. */
function tokenText(appId: number, claims: object): string {
  const signed = [{ alg: "ES256", typ: "JWT" }, claims]
    .map((it) => Buffer.from(JSON.stringify(it)).toString("base64url"))
    .join(".");
  return `ghs_${appId}_${signed}.${hash("sha512", signed, "base64url")}`;
}

function includes(repositoryIds: ReadonlySet<number> | null, repository: GitHubRepository): boolean {
  return repositoryIds === null || repositoryIds.has(repository.id);
}

function issuer(payload: string): string {
  try {
    const claims: unknown = JSON.parse(Buffer.from(payload, "base64url").toString());
    return typeof claims === "object" && claims !== null && "iss" in claims ? String(claims.iss) : "";
  } catch {
    return "";
  }
}
