argument_specs:
  main:
    short_description: Keeps one address for the API on the servers, with keepalived and HAProxy.
    options:
      api_vip_router_id: { type: int, context: { place: servers }, description: 'The ID of VRRP, from 1 to 255. It must be unique in the network. Default: the last number of api_vip.' }
      api_vip_timeout: { type: int, default: 60, description: 'How long to wait until the API server is reachable at api_vip, in seconds.' }
