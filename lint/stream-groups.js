/**
 * `no-direct-stream-change`: a stream's fields are read-only for the type checker, and this rule closes the two ways around that.
 * `changeStream` may only become the `Change` of a group that the same file declares. `Object.assign` ignores `readonly`.
 */

const remedy = "Remedy: call a transition from the group's file in core/delivery/stream, or add one there.";

/** True for `const change: Change<Group> = changeStream` at the top of the file that declares `Group`, if it is not exported. */
function isOwnChange({ type, id, parent }) {
  if (type !== "VariableDeclarator" || parent.parent.type !== "Program") return false;
  const group = id.typeAnnotation?.typeAnnotation.typeArguments?.params[0]?.typeName?.name;
  const declarations = parent.parent.body.map((it) => it.declaration ?? it);
  return declarations.some((it) => it.type === "TSInterfaceDeclaration" && it.id.name === group && it.extends.length === 0);
}

/** Returns the rule's visitors for the file at `path`, which is no test. */
export function checkStreamGroups(context, path) {
  if (!path.startsWith("src/") || path === "src/core/delivery/stream/change.ts") return {};
  const usesStreams = /^src\/(engine\/|core\/(delivery\/|reports\/|shards\/|state\/|[^/]+$))/.test(path);
  return {
    Identifier(node) {
      if (node.name !== "changeStream" || node.parent.local?.name === node.name) return;
      if (path.startsWith("src/core/delivery/stream/") && isOwnChange(node.parent)) return;
      context.report({ node, message: `only the file that declares a group of a stream's fields changes it. ${remedy}` });
    },
    MemberExpression(node) {
      if (usesStreams && node.object.name === "Object" && node.property.name === "assign")
        context.report({ node, message: `Object.assign would change a stream unnoticed. ${remedy}` });
    },
  };
}
