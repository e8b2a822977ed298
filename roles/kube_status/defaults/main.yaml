status_file: null
strict: false
min_days: 30
