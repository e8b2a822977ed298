bundle: null
