collections: [community.crypto]
