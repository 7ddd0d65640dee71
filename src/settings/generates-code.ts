/**
 * True if this process can generate code from strings. `run` then refuses to start, because templates come from tenants and must
 * never become code (src/core/template/why-templates-run-no-code.md). Node's `--disallow-code-generation-from-strings` turns it
 * off.
 */
export function canGenerateCode(): boolean {
  try {
    Reflect.construct(Function, ["return 1"]);
    return true;
  } catch {
    return false;
  }
}
