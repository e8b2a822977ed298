/** The CRI socket of each value of `container_runtime`. */
export const sockets: Readonly<Record<string, string>> = {
  containerd: 'unix:///run/containerd/containerd.sock',
  crio: 'unix:///var/run/crio/crio.sock',
  docker: 'unix:///var/run/cri-dockerd.sock',
}

const pathOf = (socket: string): string => socket.replace(/^(unix:\/\/)?(\/var(?=\/run\/))?/, '')

/** Returns the runtime that listens on a socket, or undefined for an unknown socket. */
export const runtimeOf = (socket: string): string | undefined =>
  Object.keys(sockets).find((name) => pathOf(sockets[name]!) === pathOf(socket))
