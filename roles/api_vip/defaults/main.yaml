api_vip_router_id: null
