import { request as httpRequest } from "node:http";

/** A minimal browser, sufficient to follow GitHub's manifest flow. */

export interface ShownPage {
  readonly status: number;
  readonly html: string;
}

export async function pageAt(url: string): Promise<ShownPage> {
  const response = await fetch(url, { redirect: "manual" });
  return { status: response.status, html: await response.text() };
}

/** The form of `setup`'s page. */
export async function startForm(page: string): Promise<{ readonly action: string; readonly manifest: string }> {
  const { html } = await pageAt(page);
  const [, action = ""] = /<form method="post" action="([^"]+)"/.exec(html) ?? [];
  const [, manifest = ""] = /name="manifest" value="([^"]+)"/.exec(html) ?? [];
  return { action: unescaped(action), manifest: unescaped(manifest) };
}

/** Presses the button, confirms on GitHub, and follows the redirect back. Returns the last page's HTML. */
export async function followManifest(page: string): Promise<string> {
  return (await pageAt(await wayBack(page))).html;
}

/** Presses the button and confirms on GitHub. Returns the URL to which GitHub redirects the browser. */
export async function wayBack(page: string): Promise<string> {
  const { action, manifest } = await startForm(page);
  const agreed = await fetch(action, { method: "POST", body: new URLSearchParams({ manifest }), redirect: "manual" });
  await agreed.body?.cancel();
  return agreed.headers.get("location") ?? "";
}

function unescaped(html: string): string {
  const known: Readonly<Record<string, string>> = {
    "&quot;": '"',
    "&lt;": "<",
    "&gt;": ">",
    "&#x3D;": "=",
    "&#x27;": "'",
    "&#x60;": "`",
    "&amp;": "&",
  };
  return html.replaceAll(/&(?:quot|lt|gt|amp|#x\w\w);/g, (it) => known[it] ?? it);
}

/** The status of a request with a different Host header, which fetch cannot set. */
export async function statusUnder(host: string, url: string): Promise<number> {
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  const asked = httpRequest(url, { headers: { host } }, (response) => {
    response.resume();
    resolve(response.statusCode ?? 0);
  });
  asked.on("error", reject).end();
  return await promise;
}
