# Signalman's image: Node, and the bundle that `scripts/build.ts` builds. It needs no node_modules.
# Every command runs on the builder's own processor, so an image for another one needs no emulation.
# The defaults are for older builders, which do not set BUILDPLATFORM, TARGETPLATFORM or TARGETARCH.
FROM --platform=${BUILDPLATFORM:-linux/amd64} node:24.24.0-slim AS git
ARG TARGETARCH
WORKDIR /signalman
# The demo's simulated GitHub uses a real repository. It needs only the `git` binary, so the package is extracted without Perl.
RUN processor=${TARGETARCH:-$(dpkg --print-architecture)} && dpkg --add-architecture "$processor" && \
  apt-get update -qq && apt-get download -qq "git:$processor" && dpkg-deb --extract git_*.deb git

FROM --platform=${BUILDPLATFORM:-linux/amd64} node:24.24.0-slim AS build
WORKDIR /signalman
COPY package.json package-lock.json ./
# Install scripts stay off: they would fetch the npm package `node`'s own copy of Node, and the image has one.
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY app.yml tsconfig.json ./
COPY bin/node-flags bin/
COPY docs/recipes/ docs/recipes/
COPY scripts/ scripts/
COPY src/ src/
COPY simulator/ simulator/
# The link src/main.ts keeps older manifests working, which start the program by that name.
RUN node scripts/build.ts && ln -s main.js dist/src/main.ts

# Without a platform here, buildah keeps that of the stage before, and an image for arm64 gets the Node for amd64.
FROM --platform=${TARGETPLATFORM:-linux/amd64} node:24.24.0-slim
WORKDIR /signalman
# DNS lookups may use half of the thread pool, and an unanswered lookup blocks its thread for about 20 s.
# With Node's default of 4 threads, two such receivers would block all others.
ENV NODE_ENV=production UV_THREADPOOL_SIZE=64
# By default glibc keeps freed memory for each of V8's threads, which adds about 20 MB with a large fleet.
ENV MALLOC_ARENA_MAX=1
COPY --from=git /signalman/git/usr/bin/git /usr/bin/
COPY --from=git /signalman/git/usr/share/doc/git/copyright /usr/share/doc/git/
COPY package.json LICENSE ./
COPY --from=build /signalman/dist/ ./
# The user is numeric so that `runAsNonRoot` can verify it.
USER 65532:65532
# 3000: GitHub's webhooks. 9090: metrics, health, readiness.
EXPOSE 3000 9090
# The shell only reads Node's flags. After `exec`, Node is process 1 and gets the signals.
ENTRYPOINT ["sh", "-c", "exec node $(cat bin/node-flags) src/main.js \"$@\"", "signalman"]
CMD ["run"]
