cluster_patch_hold: []
