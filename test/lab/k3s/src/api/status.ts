import { randomInt } from 'node:crypto'
import { log, reason } from '../core/log.js'
import { ApiError } from './objects.js'

/** Converts an error to a Kubernetes Status object. */
export function statusOf(error: ApiError): unknown {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: error.message,
    reason: error.reason,
    code: error.status,
  }
}

/** The 401 errors of kube-apiserver and of the k3s supervisor, whose messages differ. */
export const unauthorized = new ApiError(401, 'Unauthorized', 'Unauthorized')
export const notAuthorized = new ApiError(401, 'Unauthorized', 'not authorized')
export const forbidden = (message: string): ApiError => new ApiError(403, 'Forbidden', message)

/** Logs the cause under a random error ID, and returns an error that reveals only the ID to the client. */
export function errorWithId(component: string, status: 400 | 500, error: unknown): ApiError {
  const id = `${component} error ID ${String(randomInt(99_999)).padStart(5, '0')}`
  log('error', `${id}: ${reason(error)}`)
  return status === 400
    ? new ApiError(400, 'BadRequest', id)
    : new ApiError(500, 'InternalError', `Internal error occurred: ${id}`)
}
