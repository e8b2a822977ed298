argument_specs:
  main:
    short_description: Keeps the address api_vip on one of the servers, and balances the API between all of them.
    options:
      api_vip_router_id: { type: int, context: { place: servers }, description: 'The ID of VRRP, from 1 to 255. It must be unique in the network. Default: the last number of api_vip.' }
      api_vip_timeout: { type: int, default: 60, description: 'How long to wait until the API server is reachable at api_vip, in seconds.' }
