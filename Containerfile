# The image for `tsplay --on kubernetes`. The context is the installed package, or a checkout after `npm run build`:
#   docker build -f Containerfile -t REGISTRY/tsplay:VERSION .
FROM docker.io/library/node:26-trixie-slim
WORKDIR /usr/local/lib/node_modules/tsplay
COPY package.json package.json
RUN npm install --omit=dev --ignore-scripts --no-audit --no-fund && npm cache clean --force
COPY dist/runner dist/runner
COPY runner/python runner/python
COPY playbooks playbooks
COPY roles roles
RUN chmod -R a+rX . && ln -s "$PWD/dist/runner/cli.cjs" /usr/local/bin/tsplay
USER 65532:65532
ENTRYPOINT ["tsplay"]
