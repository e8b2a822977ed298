import { channel } from 'node:diagnostics_channel'

/** Publishes the number of running uploads. The command sets the growth of its heap by it. */
export const uploadCount = channel('tsplay.uploads')

let running = 0

export async function countUpload<T>(upload: () => Promise<T>): Promise<T> {
  uploadCount.publish(++running)
  try {
    return await upload()
  } finally {
    uploadCount.publish(--running)
  }
}
