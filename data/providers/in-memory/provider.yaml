name: In-memory
alsoCalled: [dev]
rank: 98
machinesOn: nothing
measured: objects
