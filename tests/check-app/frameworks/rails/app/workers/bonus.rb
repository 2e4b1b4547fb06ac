# The variant `broken` has a lost update.
class Bonus
  include Sidekiq::Worker

  def perform(variant)
    Account.transaction do
      account = Account.lock(variant == 'fixed').first
      account.update!(balance: account.balance + 50)
    end
  end
end
