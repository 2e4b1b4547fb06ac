Account.create!(balance: 0)
